/// An exchange's order book. Limit orders rest in the book and are matched by price and then by
/// time. Market orders take the available volume.
///
/// Start with [OrderBook]. It is a deterministic data structure without clocks, threads or random
/// numbers, so it can be replicated. Prices are integer ticks ([Price]) and volumes integer lots
/// ([Volume]). Decimals are used only for input and output.
@NullMarked
package io.balsa.examples.matching.book;

import org.jspecify.annotations.NullMarked;
