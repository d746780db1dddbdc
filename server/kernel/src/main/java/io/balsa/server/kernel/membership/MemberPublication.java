package io.balsa.server.kernel.membership;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.kv.store.command.Command.ChangeMember;
import io.balsa.kv.store.command.Command.ForgetMember;
import io.balsa.kv.store.command.Command.PublishMember;
import io.balsa.kv.store.command.Command.SetPeerUrls;
import io.balsa.kv.store.model.MemberAttributes;
import io.balsa.raft.RaftState;
import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.kernel.store.ReplicatedStore;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Replicates this member's name and URLs, so that every member can list them. The leader also
/// deletes those of removed members.
///
/// It compares what is replicated with what should be, so a command that is lost, or applied late,
/// is corrected by a later check.
public final class MemberPublication {
    private static final long PERIOD_NANOS = MILLISECONDS.toNanos(100);

    private final ReplicatedStore store;
    private final Scheduler clock;
    private final CompletableFuture<Void> published = new CompletableFuture<>();

    private volatile MemberAttributes own = MemberAttributes.NONE;

    public MemberPublication(ReplicatedStore store, Scheduler clock) {
        this.store = store;
        this.clock = clock;
    }

    /// Starts the periodic check, which runs until the scheduler shuts down. Completes when the
    /// cluster has these attributes.
    public CompletableFuture<Void> start(MemberAttributes attributes) {
        own = attributes;
        clock.repeatUnlessBusy(this::poll, PERIOD_NANOS);
        return published;
    }

    /// The name and URLs of a member. This one lists its own even before they are replicated, or a
    /// client that takes its endpoints from the list could be left with none.
    public MemberAttributes attributesOf(MemberId member) {
        var known = store.members().getOrDefault(member, MemberAttributes.NONE);
        var state = store.state();
        if (awaitsPromotion(member, state)) {
            return new MemberAttributes("", List.of(), known.peerUrls());
        }
        return member.equals(state.member()) && !own.name().isEmpty()
                ? new MemberAttributes(own.name(), own.clientUrls(), known.peerUrls())
                : known;
    }

    /// A member that was added as a voter waits until it is one. Operators take a name as the sign
    /// that it has joined, and may then remove the member that it replaces.
    private static boolean awaitsPromotion(MemberId member, RaftState state) {
        return state.committed().membership().promotable().contains(member);
    }

    private @Nullable CompletableFuture<?> poll() {
        var state = store.state();
        if (state.leader() == null
                || !state.membership().isMember(state.member())
                || awaitsPromotion(state.member(), state)) {
            return null;
        }
        if (!store.hasCaughtUp()) { // It may not know yet what it has published before.
            return store.catchUp();
        }
        var change = change(state);
        if (change == null) {
            published.complete(null);
        }
        return change == null ? null : store.executeAsCluster(change);
    }

    private static boolean hasTls(MemberAttributes member) {
        return member.peerUrls().stream().allMatch(PeerUrls::isTls);
    }

    /// The next difference between the store and what it should hold; null if there is none.
    private @Nullable ChangeMember change(RaftState state) {
        var self = state.member();
        var known = store.members().getOrDefault(self, MemberAttributes.NONE);
        if (!known.name().equals(own.name()) || !known.clientUrls().equals(own.clientUrls())) {
            return new PublishMember(self, own.name(), own.clientUrls());
        }
        // Those that an operator has set take precedence, unless it has started with another
        // scheme.
        var isOutdated =
                known.peerUrls().isEmpty() || (!published.isDone() && hasTls(known) != hasTls(own));
        if (isOutdated && !own.peerUrls().isEmpty()) {
            return new SetPeerUrls(self, own.peerUrls());
        }
        return store.members().keySet().stream()
                .filter(_ -> self.equals(state.leader()))
                .filter(member -> state.committed().membership().retired().contains(member))
                .map(ForgetMember::new)
                .findFirst()
                .orElse(null);
    }
}
