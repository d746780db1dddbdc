/// The threads and the clock of a member. Applications use [ThreadRuntime]. Implement [NodeRuntime]
/// to run members on your own threads, or with a simulated clock.
@NullMarked
package io.balsa.raft.node.runtime;

import org.jspecify.annotations.NullMarked;
