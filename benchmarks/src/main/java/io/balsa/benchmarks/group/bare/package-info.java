/// Baselines that do the minimum work of any replicated log.
@NullMarked
package io.balsa.benchmarks.group.bare;

import org.jspecify.annotations.NullMarked;
