package io.balsa.server.service.watch;

/// The present watches.
///
/// @param behind the number of watches that have not sent all changes yet: they began in the past,
///   or their clients read slowly
/// @param events the number of events since the member started
public record WatchStatistics(long streams, long watches, long behind, long events) {
    static final WatchStatistics NONE = new WatchStatistics(0, 0, 0, 0);
}
