/// Certificates for tests: [TestAuthority] signs them and writes them to files. To use it, add
/// Netty's `netty-pkitesting` to the dependencies of your tests.
@NullMarked
package io.balsa.raft.testkit.certificate;

import org.jspecify.annotations.NullMarked;
