package io.balsa.simulator.property.watch;

import io.balsa.simulator.property.Property;
import io.balsa.wire.etcd.Event;

import java.util.List;

/// A guarantee about each watch. It sees a response before the [ObservedWatch] has advanced past
/// it.
interface WatchProperty extends Property {
    /// The member has sent at least one event.
    default void onEvents(ObservedWatch watch, List<Event> events) {}

    /// The member claims that it has sent all events up to `revision`: with a progress
    /// notification, or in the header of a response with `events`.
    default void onProgress(ObservedWatch watch, List<Event> events, long revision) {}

    /// The member has cancelled the watch, because its history begins at `compactedRevision`.
    default void onCompacted(ObservedWatch watch, long compactedRevision) {}
}
