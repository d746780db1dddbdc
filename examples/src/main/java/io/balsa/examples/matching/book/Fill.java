package io.balsa.examples.matching.book;

/// One trade between a new order and a resting one, at the price of the resting one.
///
/// @param maker the resting order, as it was before
/// @param volume the traded volume, at most that of `maker`
public record Fill(Order maker, Volume volume) {
    public Price price() {
        return maker.price();
    }

    /// The rest of the resting order.
    public Volume left() {
        return maker.volume().minus(volume);
    }
}
