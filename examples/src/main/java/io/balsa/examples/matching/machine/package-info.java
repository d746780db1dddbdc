/// The exchange as a replicated state machine: an order book and a map of strings.
///
/// Start with [Exchange], the state machine. Applications can use it without this example's HTTP
/// server: they propose a [Command] encoded by [CommandFormat], and get an [Outcome].
/// [ExchangeState] is the content of a snapshot.
@NullMarked
package io.balsa.examples.matching.machine;

import org.jspecify.annotations.NullMarked;
