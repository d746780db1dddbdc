/// What operators rely on: membership changes, the cluster version, and health checks.
@NullMarked
package io.balsa.simulator.property.operator;

import org.jspecify.annotations.NullMarked;
