/// `balsa tls`: creates and renews the certificates of a cluster.
///
/// [TlsCommand] parses the arguments. [Pki] keeps the files, and [CertificateAuthority] signs
/// certificates.
@NullMarked
package io.balsa.cli.tls;

import org.jspecify.annotations.NullMarked;
