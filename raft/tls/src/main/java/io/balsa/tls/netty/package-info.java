/// TLS for Netty, with [io.balsa.tls.Credentials]. Start with [NettyTls].
@NullMarked
package io.balsa.tls.netty;

import org.jspecify.annotations.NullMarked;
