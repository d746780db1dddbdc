package io.balsa.raft.testkit.world;

import io.balsa.raft.core.Message;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.spi.Entry;

import java.nio.ByteBuffer;

/// Fingerprints that are the same in every JVM run. Hash codes of strings, buffers and records of
/// these are suitable. Those of enums, arrays and immutable collections are not.
public final class Fingerprint {
    private static final long FACTOR = 0x9E3779B97F4A7C15L;

    private Fingerprint() {}

    /// The fingerprint of `before` followed by `value`.
    public static long mix(long before, long value) {
        var mixed = (before ^ value) * FACTOR;
        return mixed ^ (mixed >>> 29);
    }

    /// The fingerprint of a record. All its parts must have hash codes that are the same in every
    /// run.
    public static long of(Record value) {
        return mix(value.getClass().getSimpleName().hashCode(), value.hashCode());
    }

    /// The fingerprint of the remaining bytes.
    public static long of(ByteBuffer bytes) {
        return mix(bytes.remaining(), bytes.hashCode());
    }

    public static long of(EntryId id) {
        return mix(id.term(), id.index());
    }

    public static long of(Entry entry) {
        return mix(mix(of(entry.id()), entry.kind().name().hashCode()), of(entry.payload()));
    }

    public static long of(PeerMessage message) {
        return switch (message) {
            case PeerMessage.Protocol(Message.HeartbeatResponse response, var unused) -> {
                var held = mix(mix(response.term(), response.matched()), response.stamp());
                held = mix(held, response.readiness().hashCode());
                yield mix(mix(held, response.unprovenId()), response.disk().name().hashCode());
            }
            case PeerMessage.Protocol(var inner, var entries) -> {
                var all = of((Record) inner);
                for (var entry : entries) {
                    all = mix(all, of(entry));
                }
                yield all;
            }
            case PeerMessage.Proposal unused -> of((Record) message);
            case PeerMessage.ProposalAccepted unused -> of((Record) message);
            case PeerMessage.ProposalRejected unused -> of((Record) message);
            case PeerMessage.ChangeRequest unused -> of((Record) message);
            case PeerMessage.ChangeResponse unused -> of((Record) message);
            case PeerMessage.SnapshotProbe unused -> of((Record) message);
            case PeerMessage.SnapshotOffer unused -> of((Record) message);
            case PeerMessage.SnapshotAck unused -> of((Record) message);
            case PeerMessage.BlockRequest unused -> of((Record) message);
            case PeerMessage.Block unused -> of((Record) message);
            case PeerMessage.SnapshotRequest unused -> of((Record) message);
            case PeerMessage.Application unused -> of((Record) message);
            case PeerMessage.Activity unused -> of((Record) message);
            case PeerMessage.VersionCheck unused -> of((Record) message);
            case PeerMessage.Repair repair ->
                    mix(repair.message().getClass().getSimpleName().hashCode(), repair.bytes());
            case PeerMessage.Echo unused -> of((Record) message);
            case PeerMessage.AppliedDigest unused -> of((Record) message);
            case PeerMessage.Labelled labelled -> of(labelled.body());
            case PeerMessage.Routed routed -> mix(routed.group().value(), of(routed.message()));
        };
    }
}
