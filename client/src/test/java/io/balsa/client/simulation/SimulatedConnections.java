package io.balsa.client.simulation;

import io.balsa.kv.store.model.KvResult;
import io.balsa.raft.testkit.simulation.SimulatedService.Member;
import io.balsa.raft.testkit.simulation.SimulatedService.World;
import io.balsa.raft.testkit.world.Delay;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ForwardingChannelBuilder2;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// The network between clients and members. Each call goes to any member that runs.
final class SimulatedConnections {
    private static final long MILLISECOND = 1_000_000;
    private static final Delay DELAY = new Delay(MILLISECOND / 10, MILLISECOND);

    private final World world;
    private final PlantedBug bug;
    private final List<Member<KvResult>> members = new ArrayList<>();
    private boolean isDown;
    private boolean isReliable;

    SimulatedConnections(World world, PlantedBug bug) {
        this.world = world;
        this.bug = bug;
    }

    World world() {
        return world;
    }

    void onStarted(Member<KvResult> member) {
        members.removeIf(each -> !each.process().isAlive());
        members.add(member);
    }

    /// Nothing arrives any more.
    void takeDown() {
        isDown = true;
    }

    /// From now on, no connection breaks.
    void heal() {
        isDown = false;
        isReliable = true;
    }

    boolean isDown() {
        return isDown;
    }

    long delay() {
        return DELAY.draw(world.random());
    }

    /// When a new connection breaks.
    long lifetime() {
        return isReliable
                ? Long.MAX_VALUE / 2
                : new Delay(0, 20 * world.electionMaxNanos()).draw(world.random());
    }

    /// Null if no member is reachable.
    @Nullable MemberApi anyMember() {
        var alive = members.stream().filter(member -> member.process().isAlive()).toList();
        if (alive.isEmpty() || isDown) {
            return null;
        }
        var member = alive.get(world.random().nextInt(alive.size()));
        return new MemberApi(member, StoreRegisters.of(member).store(), world.random(), bug);
    }

    /// Whether the member has had recent contact with a leader. Otherwise it cancels its watches.
    boolean hasLeader(Member<KvResult> member) {
        var state = member.node().state();
        return state.leader() != null
                && state.leaderContactAgeNanos() <= 3 * world.electionMaxNanos();
    }

    /// For the options of a client.
    ManagedChannelBuilder<?> channelOf(ClientProcess client) {
        return new Builder(new Channel(this, client));
    }

    /// Has the settings of an ordinary channel, which mean nothing here.
    private static final class Builder extends ForwardingChannelBuilder2<Builder> {
        private final ManagedChannelBuilder<?> settings =
                ManagedChannelBuilder.forAddress("simulated", 1);
        private final ManagedChannel channel;

        Builder(ManagedChannel channel) {
            this.channel = channel;
        }

        @Override
        protected ManagedChannelBuilder<?> delegate() {
            return settings;
        }

        @Override
        public ManagedChannel build() {
            return channel;
        }
    }

    private static final class Channel extends ManagedChannel {
        private final SimulatedConnections connections;
        private final ClientProcess client;

        Channel(SimulatedConnections connections, ClientProcess client) {
            this.connections = connections;
            this.client = client;
        }

        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            return new SimulatedCall<>(connections, client, method, options);
        }

        @Override
        public String authority() {
            return "simulated";
        }

        @Override
        public ManagedChannel shutdown() {
            return this;
        }

        @Override
        public ManagedChannel shutdownNow() {
            return this;
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return true;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return true;
        }
    }
}
