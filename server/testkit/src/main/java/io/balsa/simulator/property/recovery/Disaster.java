package io.balsa.simulator.property.recovery;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;

import io.balsa.base.Disk;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.storage.NoDamageIsServed;
import io.balsa.simulator.workload.UnaryCall;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RangeResponse;
import io.grpc.Metadata;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// What has survived damage to all members, by the account of the simulator, which caused it.
///
/// @param values those that were acknowledged before it, each under a key of the same text. Every
///   member has known for a second that they are committed
/// @param latestValues those that were acknowledged later
/// @param copies the `values` that were intact on some disk afterwards
/// @param harms what has happened to each member
/// @param isCurable whether a majority has kept its ballots and the ends of its logs, and every
///   record that it needs is intact on one of them
public record Disaster(
        SimulatedCluster cluster,
        SimulatedApiClient client,
        Set<String> values,
        Set<String> latestValues,
        Set<String> copies,
        Map<SimulatedServer, Harm> harms,
        boolean isCurable) {
    /// What every value starts with.
    public static final String PREFIX = "kept/";

    /// What happens to the data directory of a member that is down.
    public enum Harm {
        NONE,
        /// A record in the log, but not the last.
        LOG_RECORD,
        SNAPSHOT,
        /// A record in a revision file.
        VALUE,
        REVISION_FILE,
        LOG_END,
        BALLOT,
        OLDER_COPY,
        EMPTY,
        /// An operator who has misjudged the others starts it with `cluster.force_new`.
        FORCED;

        /// Whether the member still knows how it voted and where its log ends.
        public boolean keepsPromises() {
            return compareTo(LOG_END) < 0;
        }
    }

    /// The keys that a member serves now; null if it does not serve.
    ///
    /// @param withValues whether it must serve their values too
    @Nullable Set<String> keysAt(SimulatedServer member, boolean withValues) {
        if (!member.isUp() || member.state().leader() == null) {
            return null;
        }
        var request =
                RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(PREFIX))
                        .setRangeEnd(ByteString.copyFromUtf8(PREFIX + "~"))
                        .setKeysOnly(!withValues)
                        .build();
        var responses = new ArrayList<Optional<RangeResponse>>();
        var call = new UnaryCall(client, member.address(), new Metadata(), UnaryCall.TIMEOUT_NANOS);
        client.start(() ->
                call.send(
                        KVGrpc.getRangeMethod(),
                        request,
                        (response, _) -> responses.add(Optional.ofNullable(response))));
        var _ = cluster.world().runUntil(() -> !responses.isEmpty(), 2 * UnaryCall.TIMEOUT_NANOS);
        if (responses.isEmpty() || responses.getFirst().isEmpty()) {
            return null;
        }
        var keys = new TreeSet<String>();
        for (var keyValue : responses.getFirst().orElseThrow().getKvsList()) {
            var key = keyValue.getKey().toStringUtf8();
            if (withValues && !keyValue.getValue().toStringUtf8().startsWith(valueOf(key))) {
                cluster.world()
                        .fail(NoDamageIsServed.class, member + " has a wrong value of " + key);
            }
            keys.add(key);
        }
        return keys;
    }

    /// How the value of a key starts. No other bytes on a disk look like that.
    public static String valueOf(String key) {
        return "<" + key + ">";
    }

    /// All that a member tells its operator.
    static String advice(SimulatedServer member) {
        return member.isUp()
                ? member.running().kernel().health().verdict().getProblemsList().toString()
                : member.refusal() + member.reasonForWaiting();
    }

    /// The content of the files in a directory, one character for each byte.
    public static String contentOf(Disk directory) {
        return contentOf(directory, _ -> true);
    }

    /// The same, of some files.
    public static String contentOf(Disk directory, Predicate<String> isIncluded) {
        try {
            var all = new StringBuilder();
            for (var name : directory.list().stream().filter(isIncluded).toList()) {
                all.append(contentOf(directory, name)).append('\n');
            }
            return all.toString();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// The content of a file, one character for each byte.
    public static String contentOf(Disk directory, String name) throws IOException {
        try (var file = directory.open(name)) {
            var bytes = new byte[Math.toIntExact(file.size())];
            file.read(0, ByteBuffer.wrap(bytes));
            return new String(bytes, ISO_8859_1);
        }
    }
}
