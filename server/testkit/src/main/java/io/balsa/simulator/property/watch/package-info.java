/// The six guarantees that etcd gives for watches, checked on every `Watch` stream of a run.
@NullMarked
package io.balsa.simulator.property.watch;

import org.jspecify.annotations.NullMarked;
