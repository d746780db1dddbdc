/// An exchange with a replicated order book: an example of a state machine in a larger application.
///
/// Start with `machine.Exchange`, which is all that Balsa needs. It uses the order book in `book`.
/// [MatchingEngine] combines it with the HTTP port for clients in `http`.
@NullMarked
package io.balsa.examples.matching;

import org.jspecify.annotations.NullMarked;
