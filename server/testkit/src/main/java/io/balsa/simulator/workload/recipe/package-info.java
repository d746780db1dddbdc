/// Applications that use the recipes of the real Java client, on machines that fail.
@NullMarked
package io.balsa.simulator.workload.recipe;

import org.jspecify.annotations.NullMarked;
