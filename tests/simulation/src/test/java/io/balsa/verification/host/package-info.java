/// Simulates hosts whose groups share disks and links. Start with [HostSimulation].
@NullMarked
package io.balsa.verification.host;

import org.jspecify.annotations.NullMarked;
