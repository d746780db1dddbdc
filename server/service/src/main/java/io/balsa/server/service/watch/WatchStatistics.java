package io.balsa.server.service.watch;

/// Watch statistics.
///
/// @param behind the number of watches that have not sent all changes yet, because they started in
///   the past or their clients are slow
/// @param events the number of events sent since startup
public record WatchStatistics(long streams, long watches, long behind, long events) {
    static final WatchStatistics NONE = new WatchStatistics(0, 0, 0, 0);
}
