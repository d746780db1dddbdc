package io.balsa.benchmarks.group.balsa;

import static java.util.Objects.requireNonNull;

import io.balsa.base.LaneRuntime;
import io.balsa.base.disk.FileDisk;
import io.balsa.base.thread.ThreadRuntime;
import io.balsa.benchmarks.group.contender.Contender;
import io.balsa.benchmarks.group.contender.KeyValueTable;
import io.balsa.raft.StateMachine;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.net.socket.SocketTransport;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.spi.LogStore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/// The setup of an application that embeds Balsa: loopback sockets and the segmented log.
///
/// @param name the contender's name
/// @param isChecked whether the contracts of log and state machine are checked at run time
public record BalsaOverSockets(String name, TransportKind transportKind, boolean isChecked)
        implements Contender {
    @Override
    public String setUp() {
        return "RaftNode, segmented log, fsync before acknowledging, "
                + transportKind
                + " over loopback, hash map; "
                + (isChecked ? "contracts checked; " : "")
                + InProcessMembers.TIMING_TEXT;
    }

    @Override
    public Group start(Path directory) throws IOException {
        var transports = new TreeMap<MemberId, SocketTransport>();
        var addresses = new TreeMap<MemberId, PeerAddress>();
        for (var id = 1; id <= InProcessMembers.COUNT; id++) {
            var member = MemberId.of(id);
            var transport = transportKind.open(member);
            transports.put(member, transport);
            addresses.put(member, new PeerAddress("127.0.0.1", transport.port()));
        }
        transports.values().forEach(transport -> transport.updateAddresses(addresses));
        return InProcessMembers.start(
                new SocketEnvironment(directory, transports, isChecked), BalsaOverSockets::machine);
    }

    static StateMachine<Boolean> machine() {
        var table = new KeyValueTable();
        return (_, command) -> {
            table.put(command);
            return true;
        };
    }

    private record SocketEnvironment(
            Path directory, Map<MemberId, SocketTransport> transports, boolean isChecked)
            implements InProcessMembers.Environment {
        @Override
        public PeerTransport transport(MemberId member) {
            return requireNonNull(transports.get(member));
        }

        @Override
        public LaneRuntime runtime(MemberId member) {
            return requireNonNull(transports.get(member))
                    .runtime(new ThreadRuntime("member-" + member));
        }

        @Override
        public LogStore store(MemberId member) throws IOException {
            return SegmentedLog.open(FileDisk.open(directory.resolve("member-" + member)));
        }
    }
}
