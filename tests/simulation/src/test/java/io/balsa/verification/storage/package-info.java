/// The storage engine alone on a simulated disk: a crash at every I/O call, and rot in every byte.
@NullMarked
package io.balsa.verification.storage;

import org.jspecify.annotations.NullMarked;
