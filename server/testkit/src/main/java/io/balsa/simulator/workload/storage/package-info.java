/// A client that makes the revision files roll, thin out and get read.
@NullMarked
package io.balsa.simulator.workload.storage;

import org.jspecify.annotations.NullMarked;
