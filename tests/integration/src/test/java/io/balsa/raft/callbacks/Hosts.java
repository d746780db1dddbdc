package io.balsa.raft.callbacks;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.RaftHost;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateMachines;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.Transport;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;

/// Hosts with real threads and disks. Only the callbacks for [#VICTIM] have faults.
final class Hosts implements AutoCloseable {
    static final GroupId VICTIM = new GroupId(1);
    static final GroupId BYSTANDER = new GroupId(2);

    private final Path directory;
    private final String callback;
    private final Map<MemberId, Transport.Receiver> receivers = new ConcurrentHashMap<>();
    private final Map<Integer, RaftHost<Long>> opened = new ConcurrentHashMap<>();

    /// @param callback one that the state machines must have
    Hosts(Path directory, String callback) {
        this.directory = directory;
        this.callback = callback;
    }

    RaftHost<Long> get(int id) {
        return requireNonNull(opened.get(id));
    }

    boolean isOpen(int id) {
        return opened.containsKey(id);
    }

    RaftHost<Long> open(int id, Fault fault) throws IOException {
        var host =
                RaftHost.of(machines(fault))
                        .id(id)
                        .hosts("1=one:1,2=two:1,3=three:1,4=four:1")
                        .dataDirectory(directory.resolve("host-" + id))
                        .transport(transport(MemberId.of(id), fault))
                        .logBytesMax(1 << 20)
                        .heartbeatInterval(Duration.ofMillis(50))
                        .electionTimeout(Duration.ofMillis(500))
                        .balanceLeaders(false)
                        .retainLog(0, 0)
                        .mergeDeltasAfter(1, 1, Duration.ofHours(1))
                        .open();
        opened.put(id, host);
        return host;
    }

    private StateMachines<Long> machines(Fault fault) {
        return new StateMachines<>() {
            @Override
            public StateMachine<Long> open(GroupId group) {
                return of(group).in("StateMachines#open", Counters.with(callback, of(group)));
            }

            @Override
            public void close(GroupId group, StateMachine<Long> machine) {
                of(group).in("StateMachines#close");
            }

            @Override
            public void delete(GroupId group) {
                of(group).in("StateMachines#delete");
            }

            private Fault of(GroupId group) {
                return group.equals(VICTIM) ? fault : Fault.none();
            }
        };
    }

    private Transport transport(MemberId self, Fault fault) {
        return new Transport() {
            @Override
            public void start(Receiver receiver) {
                fault.in("Transport#start");
                receivers.put(self, receiver);
            }

            @Override
            public void addresses(SortedMap<MemberId, String> addresses) {
                fault.in("Transport#addresses");
            }

            @Override
            public void send(MemberId to, Traffic traffic, byte[] message) {
                fault.in("Transport#send");
                var receiver = receivers.get(to);
                if (receiver != null) {
                    receiver.onMessage(self, message);
                }
            }

            @Override
            public void close() {
                receivers.remove(self);
                fault.in("Transport#close");
            }
        };
    }

    @Override
    public void close() {
        opened.values().forEach(RaftHost::close);
    }
}
