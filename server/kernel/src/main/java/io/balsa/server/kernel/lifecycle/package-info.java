/// A member's life, from an empty directory to its removal.
///
/// Start with [Attempt], which a [Supervisor] runs. It asks the [LifecycleRules] for a [Decision],
/// from an [Intent], the [LocalState] of the data directory, and a [Survey] of the other members.
/// The decision moves it from one [Stage] to the next.
@NullMarked
package io.balsa.server.kernel.lifecycle;

import org.jspecify.annotations.NullMarked;
