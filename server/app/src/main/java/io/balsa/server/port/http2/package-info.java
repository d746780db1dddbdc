/// An HTTP/2 connection on Netty's codec, whatever its streams carry.
@NullMarked
package io.balsa.server.port.http2;

import org.jspecify.annotations.NullMarked;
