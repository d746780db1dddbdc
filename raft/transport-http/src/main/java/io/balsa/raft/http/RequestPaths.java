package io.balsa.raft.http;

import io.balsa.raft.transport.protocol.TrafficKind;

import org.jspecify.annotations.Nullable;

/// The path for each kind of traffic.
final class RequestPaths {
    /// A binary protobuf frame, as described in `transport.proto`.
    static final String CONTENT_TYPE = "application/vnd.balsa.raft-frame";

    private RequestPaths() {}

    static String path(TrafficKind traffic) {
        return switch (traffic) {
            case LEADERSHIP -> "/raft/vote";
            case REPLICATION -> "/raft/append";
            case SNAPSHOT -> "/raft/snapshot";
        };
    }

    static @Nullable TrafficKind traffic(String path) {
        for (var traffic : TrafficKind.values()) {
            if (path(traffic).equals(path)) {
                return traffic;
            }
        }
        return null;
    }
}
