/// Balsa's contenders.
@NullMarked
package io.balsa.benchmarks.group.balsa;

import org.jspecify.annotations.NullMarked;
