package io.balsa.examples.matching.book;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A book of limit orders, matched by price and then by time. Not thread-safe.
///
/// The best bid is always below the best ask, because orders that can trade with each other have
/// traded.
public final class OrderBook {
    /// The maximum number of resting orders. Beyond it, limit orders are rejected, even if they
    /// would trade.
    public static final int ORDERS_MAX = 1_000_000;

    private final int ordersMax;
    private final BookSide bids = new BookSide(Side.BUY);
    private final BookSide asks = new BookSide(Side.SELL);
    private final Map<Long, Order> bySequence = new HashMap<>();
    private long sequence;

    public OrderBook() {
        this(ORDERS_MAX);
    }

    OrderBook(int ordersMax) {
        this.ordersMax = ordersMax;
    }

    /// Rebuilds a book from the results of [#orders] and [#sequence].
    ///
    /// @throws IllegalArgumentException if they do not form a valid book
    public static OrderBook of(long sequence, List<Order> orders) {
        var book = new OrderBook();
        book.sequence = sequence;
        for (var order : orders) {
            if (order.sequence() <= 0
                    || order.sequence() > sequence
                    || book.bySequence.put(order.sequence(), order) != null) {
                throw new IllegalArgumentException("invalid or duplicate order " + order);
            }
            book.side(order.side()).add(order);
        }
        if (orders.size() > ORDERS_MAX || book.isCrossed() || !book.orders().equals(orders)) {
            throw new IllegalArgumentException("the orders do not form a valid book");
        }
        return book;
    }

    private boolean isCrossed() {
        var bid = bids.best();
        var ask = asks.best();
        return bid != null && ask != null && bid.price().compareTo(ask.price()) >= 0;
    }

    /// The number of the last placed order; 0 before the first.
    public long sequence() {
        return sequence;
    }

    /// The number of resting orders.
    public int size() {
        return bySequence.size();
    }

    /// Whether limit orders are rejected.
    public boolean isFull() {
        return bySequence.size() >= ordersMax;
    }

    /// Places an order. It trades with the orders on the other side as far as its limit allows, the
    /// best first, and at the same price the oldest first. The rest of a limit order stays in the
    /// book.
    ///
    /// @throws IllegalStateException when the order has a limit and the book [#isFull]
    public OrderResult place(NewOrder order) {
        if (order.limit() != null && isFull()) {
            throw new IllegalStateException("the book is full");
        }
        sequence++;
        var fills = new ArrayList<Fill>();
        var open = match(order, fills);
        var limit = order.limit();
        if (limit == null || open.isNone()) {
            return new OrderResult(sequence, fills, open, false);
        }
        var resting = new Order(sequence, order.side(), limit, open, order.id());
        side(order.side()).add(resting);
        bySequence.put(sequence, resting);
        return new OrderResult(sequence, fills, open, true);
    }

    /// Trades as much of `order` as possible, and returns the rest.
    private Volume match(NewOrder order, List<Fill> fills) {
        var makers = side(order.side().opposite());
        var open = order.volume();
        while (!open.isNone()) {
            var maker = makers.best();
            if (maker == null || !order.accepts(maker.price())) {
                break;
            }
            var fill = new Fill(maker, open.orLess(maker.volume()));
            fills.add(fill);
            open = open.minus(fill.volume());
            settle(makers, fill);
        }
        return open;
    }

    private void settle(BookSide makers, Fill fill) {
        var maker = fill.maker();
        if (fill.left().isNone()) {
            makers.remove(maker);
            bySequence.remove(maker.sequence());
        } else {
            var rest = maker.withVolume(fill.left());
            makers.replace(rest);
            bySequence.put(rest.sequence(), rest);
        }
    }

    /// The order with this number, null if it does not rest in the book.
    public @Nullable Order order(long sequence) {
        return bySequence.get(sequence);
    }

    /// Removes an order and returns it; null if there is no resting order with this number.
    public @Nullable Order cancel(long sequence) {
        var order = bySequence.remove(sequence);
        if (order != null) {
            side(order.side()).remove(order);
        }
        return order;
    }

    /// A new list of all resting orders: first the bids, then the asks, each beginning with the
    /// best.
    public List<Order> orders() {
        var orders = new ArrayList<Order>(bySequence.size());
        bids.forEach(orders::add);
        asks.forEach(orders::add);
        return orders;
    }

    private BookSide side(Side side) {
        return side == Side.BUY ? bids : asks;
    }
}
