package io.balsa.examples.matching.book;

/// An order that rests in the book.
///
/// @param sequence the book's number for the order; of two orders at the same price, the one with
///   the smaller number trades first
/// @param volume the open volume, positive
/// @param id the trader's own number
public record Order(long sequence, Side side, Price price, Volume volume, long id) {
    public Order {
        if (volume.isNone()) {
            throw new IllegalArgumentException("a resting order needs a volume");
        }
    }

    /// The same order with a smaller volume.
    Order withVolume(Volume rest) {
        return new Order(sequence, side, price, rest, id);
    }
}
