/// Certificates and keys from PEM files, reloaded when the files change.
///
/// Start with [Credentials]. It loads [TlsFiles] and provides the [javax.net.ssl.SSLContext] for
/// new connections. Problems are reported as a [TlsException] that names the file and the remedy.
/// The peer transports, the client port and the Java client all use it. [TlsFailures] explains why
/// a handshake failed.
///
/// [TlsPolicy] restricts protocols and certificates, and [Pem] reads keys for other purposes. TLS
/// for Netty is in [io.balsa.tls.netty].
@NullMarked
package io.balsa.tls;

import org.jspecify.annotations.NullMarked;
