package io.balsa.examples.matching.machine;

import io.balsa.examples.matching.book.Order;
import io.balsa.examples.matching.book.OrderBook;
import io.balsa.raft.Snapshotting;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// A replicated order book and a map of strings. Invalid commands are rejected and never stop the
/// member.
///
/// Commands and queries come from one thread at a time, as [StateMachine] guarantees.
public final class Exchange implements StateMachine<Outcome>, Snapshotting {
    private OrderBook book = new OrderBook();
    private SortedMap<String, String> values = new TreeMap<>();

    @Override
    public Outcome apply(EntryId id, ByteBuffer command) {
        try {
            return apply(CommandFormat.decode(command));
        } catch (IllegalArgumentException malformed) {
            return new Outcome.Rejected("invalid command: " + malformed.getMessage());
        }
    }

    private Outcome apply(Command command) {
        return switch (command) {
            case Command.Set set -> set(set);
            case Command.Place(var order) -> {
                if (order.limit() != null && book.isFull()) {
                    yield new Outcome.Rejected(
                            "the book is full: it has %d resting orders".formatted(book.size()));
                }
                yield new Outcome.Placed(book.place(order));
            }
            case Command.Cancel cancel -> {
                var order = book.order(cancel.sequence());
                yield new Outcome.Cancelled(
                        order != null && cancel.isFor(order)
                                ? book.cancel(cancel.sequence())
                                : null);
            }
        };
    }

    private Outcome set(Command.Set set) {
        if (set.key().length() > ExchangeLimits.KEY_CHARACTERS_MAX
                || set.value().length() > ExchangeLimits.VALUE_CHARACTERS_MAX) {
            return new Outcome.Rejected(
                    "a key may have at most %d characters, a value %d"
                            .formatted(
                                    ExchangeLimits.KEY_CHARACTERS_MAX,
                                    ExchangeLimits.VALUE_CHARACTERS_MAX));
        }
        if (values.size() >= ExchangeLimits.KEYS_MAX && !values.containsKey(set.key())) {
            return new Outcome.Rejected("the limit of %d keys is reached".formatted(values.size()));
        }
        values.put(set.key(), set.value());
        return new Outcome.Stored(set.value());
    }

    // ---- Queries: call these only inside a read ----

    /// The value of a key, null if it has none.
    public @Nullable String value(String key) {
        return values.get(key);
    }

    /// The number of the last placed order.
    public long sequence() {
        return book.sequence();
    }

    /// The number of resting orders.
    public int size() {
        return book.size();
    }

    /// A new list of all resting orders: first the bids, then the asks, each beginning with the
    /// best.
    public List<Order> orders() {
        return book.orders();
    }

    /// A copy of the whole state.
    public ExchangeState state() {
        return new ExchangeState(book.sequence(), book.orders(), new TreeMap<>(values));
    }

    // ---- Snapshots ----

    /// Orders never change, so copying the list is enough. That takes milliseconds for a full book.
    @Override
    public StateView view() {
        return state();
    }

    @Override
    public void restore(InputStream in) throws IOException {
        var state = ExchangeState.readFrom(in);
        try {
            book = OrderBook.of(state.sequence(), state.orders());
        } catch (IllegalArgumentException e) {
            throw new IOException("the snapshot contains an invalid order book", e);
        }
        values = new TreeMap<>(state.values());
    }
}
