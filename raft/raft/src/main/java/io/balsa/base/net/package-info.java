/// The kinds of sockets, and Netty's channels for them.
@NullMarked
package io.balsa.base.net;

import org.jspecify.annotations.NullMarked;
