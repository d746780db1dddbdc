/// Operators who change the membership, and who upgrade the members.
@NullMarked
package io.balsa.simulator.workload.operator;

import org.jspecify.annotations.NullMarked;
