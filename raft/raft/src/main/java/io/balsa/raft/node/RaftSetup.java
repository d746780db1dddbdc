package io.balsa.raft.node;

import io.balsa.base.LaneRuntime;
import io.balsa.raft.StateMachine;
import io.balsa.raft.core.Limits;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.core.Timing;
import io.balsa.raft.log.CheckedLogStore;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.machine.CheckedStateMachine;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.node.options.SnapshotOptions;
import io.balsa.raft.node.space.SharedDisk;
import io.balsa.raft.spi.LogStore;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import java.util.random.RandomGenerator;

/// Everything needed to start a member.
///
/// @param options optional protocol behaviour
/// @param snapshots when to take snapshots, and how to send them
/// @param bootstrap the initial membership of a new group, given to one of its members; null on the
///   others. Ignored if the member already belongs to a group
/// @param versions what it supports
/// @param environment its disk, network and threads; closed with the member
/// @param machine the state machine to replicate
public record RaftSetup<R>(
        MemberId member,
        GroupId group,
        Timing timing,
        Limits limits,
        NodeLimits nodeLimits,
        ProtocolOptions options,
        SnapshotOptions snapshots,
        @Nullable Membership bootstrap,
        Versions versions,
        Environment environment,
        StateMachine<R> machine) {

    /// The disk, the network and the threads of a member. The simulator replaces these.
    ///
    /// @param store the log; closed with the member
    /// @param snapshots the snapshots; closed with the member
    /// @param transport shared by all groups in the process
    /// @param random for election timeouts, and for numbers that must not repeat after a restart
    /// @param driver decides when its time passes, and what it may take of what it shares
    public record Environment(
            LaneRuntime runtime,
            LogStore store,
            SnapshotStore snapshots,
            PeerTransport transport,
            RandomGenerator random,
            Observer observer,
            NodeDriver driver) {
        /// The environment of a member that shares nothing.
        public Environment(
                LaneRuntime runtime,
                LogStore store,
                SnapshotStore snapshots,
                PeerTransport transport,
                RandomGenerator random,
                Observer observer) {
            this(runtime, store, snapshots, transport, random, observer, new StandaloneDriver());
        }

        private Environment on(LaneRuntime runtime) {
            return new Environment(runtime, store, snapshots, transport, random, observer, driver);
        }

        private Environment checked() {
            return new Environment(
                    runtime,
                    new CheckedLogStore(store),
                    snapshots,
                    transport,
                    random,
                    observer,
                    driver);
        }

        /// The logger for events that an operator should see. With many groups, it names the group.
        public MemberLogger logger(Logger usual) {
            return driver.logger(usual);
        }
    }

    /// A setup with the default limits.
    public static <R> RaftSetup<R> of(
            MemberId member,
            Timing timing,
            @Nullable Membership bootstrap,
            Environment environment,
            StateMachine<R> machine) {
        return new RaftSetup<>(
                member,
                GroupId.FIRST,
                timing,
                Limits.DEFAULT,
                NodeLimits.DEFAULT,
                bootstrap,
                environment,
                machine);
    }

    /// A setup with default options.
    public RaftSetup(
            MemberId member,
            GroupId group,
            Timing timing,
            Limits limits,
            NodeLimits nodeLimits,
            @Nullable Membership bootstrap,
            Environment environment,
            StateMachine<R> machine) {
        this(
                member,
                group,
                timing,
                limits,
                nodeLimits,
                ProtocolOptions.DEFAULT,
                SnapshotOptions.DEFAULT,
                bootstrap,
                Versions.NONE,
                environment,
                machine);
    }

    /// Returns a copy with different options.
    public RaftSetup<R> withOptions(ProtocolOptions options) {
        return with(nodeLimits, options, snapshots, environment, machine);
    }

    /// Returns a copy with different limits.
    public RaftSetup<R> withNodeLimits(NodeLimits limits) {
        return with(limits, options, snapshots, environment, machine);
    }

    /// Returns a copy with different snapshot options.
    public RaftSetup<R> withSnapshots(SnapshotOptions snapshots) {
        return with(nodeLimits, options, snapshots, environment, machine);
    }

    /// Returns a copy with different versions.
    public RaftSetup<R> withVersions(Versions changed) {
        return new RaftSetup<>(
                member,
                group,
                timing,
                limits,
                nodeLimits,
                options,
                snapshots,
                bootstrap,
                changed,
                environment,
                machine);
    }

    /// Returns a copy with a different transport.
    public RaftSetup<R> withTransport(PeerTransport transport) {
        var changed =
                new Environment(
                        environment.runtime,
                        environment.store,
                        environment.snapshots,
                        transport,
                        environment.random,
                        environment.observer,
                        environment.driver);
        return with(nodeLimits, options, snapshots, changed, machine);
    }

    /// Returns a copy for a member that is alone on `disk`, which is closed with it.
    public RaftSetup<R> withDisk(SharedDisk disk) {
        var changed =
                new Environment(
                        environment.runtime,
                        environment.store,
                        environment.snapshots,
                        environment.transport,
                        environment.random,
                        environment.observer,
                        new StandaloneDriver(disk));
        return with(nodeLimits, options, snapshots, changed, machine);
    }

    /// Returns a copy that checks the contracts of the log and the state machine at run time, for
    /// both caller and implementation. A violation stops the member with a
    /// [io.balsa.raft.log.ContractViolation] that names the rule. Use this for your own
    /// implementations, in tests and in production. The checks cost some CPU time.
    ///
    /// The stores must be freshly opened and used by nothing else.
    public RaftSetup<R> checked() {
        return with(
                nodeLimits,
                options,
                snapshots,
                environment.checked(),
                new CheckedStateMachine<>(machine));
    }

    /// Returns a copy with a different state machine.
    public RaftSetup<R> withMachine(StateMachine<R> machine) {
        return with(nodeLimits, options, snapshots, environment, machine);
    }

    /// Returns a copy with a different runtime.
    public RaftSetup<R> on(LaneRuntime runtime) {
        return with(nodeLimits, options, snapshots, environment.on(runtime), machine);
    }

    private RaftSetup<R> with(
            NodeLimits nodeLimits,
            ProtocolOptions options,
            SnapshotOptions snapshots,
            Environment environment,
            StateMachine<R> machine) {
        return new RaftSetup<>(
                member,
                group,
                timing,
                limits,
                nodeLimits,
                options,
                snapshots,
                bootstrap,
                versions,
                environment,
                machine);
    }
}
