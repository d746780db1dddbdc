/// The hooks for a member's events, through which simulations check it.
@NullMarked
package io.balsa.raft.node.observer;

import org.jspecify.annotations.NullMarked;
