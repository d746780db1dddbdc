/// The guarantees of the storage engine, which every run checks.
@NullMarked
package io.balsa.simulator.property.storage;

import org.jspecify.annotations.NullMarked;
