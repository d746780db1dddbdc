/// The threads and the clock of a member. Programs use [ThreadRuntime]. Implement [NodeRuntime] to
/// run members on threads of your own, or with a simulated clock.
@NullMarked
package io.balsa.raft.node.runtime;

import org.jspecify.annotations.NullMarked;
