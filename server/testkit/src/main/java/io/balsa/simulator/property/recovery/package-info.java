/// Recovery never makes it worse: what must hold after a [Disaster].
@NullMarked
package io.balsa.simulator.property.recovery;

import org.jspecify.annotations.NullMarked;
