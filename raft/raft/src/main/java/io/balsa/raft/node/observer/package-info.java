/// The hooks for a member's events: all of them for simulations, and some for applications.
@NullMarked
package io.balsa.raft.node.observer;

import org.jspecify.annotations.NullMarked;
