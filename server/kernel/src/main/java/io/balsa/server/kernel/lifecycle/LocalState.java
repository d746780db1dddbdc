package io.balsa.server.kernel.lifecycle;

import io.balsa.raft.RaftState;
import io.balsa.raft.data.Damage;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.peer.Identity;
import io.balsa.wire.v1.JoinResponse;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;

/// What the data directory holds.
sealed interface LocalState {
    /// It has no owner.
    ///
    /// @param backups null unless the destination of the backup has just been read
    record Empty(@Nullable Backups backups) implements LocalState {
        Empty() {
            this(null);
        }
    }

    /// What `backup.url` holds.
    ///
    /// @param timelines those of clusters with the configured name
    /// @param failure why it cannot be read; empty if it can
    record Backups(List<String> timelines, String failure) {}

    /// The data of a member that is not running.
    ///
    /// @param membership the latest that can be read; empty if there is none
    /// @param description what it tells others about its history
    /// @param isBlank whether the member has stored no entry, and heard of no other's term
    /// @param damage null if the log and the snapshot are intact
    /// @param superseded why the member must not serve again; empty if it may
    /// @param wasForced whether its last start had `cluster.force_new`
    /// @param isJustRestored whether it was restored, and has not been allowed to start yet
    record Stopped(
            Identity identity,
            Membership membership,
            JoinResponse description,
            boolean isBlank,
            @Nullable Damage damage,
            String superseded,
            boolean wasForced,
            boolean isJustRestored)
            implements LocalState {
        Stopped confirmed() {
            return new Stopped(
                    identity,
                    membership,
                    description,
                    isBlank,
                    damage,
                    superseded,
                    wasForced,
                    false);
        }

        boolean isSoleVoter() {
            return membership.voters().equals(Set.of(identity.member()));
        }
    }

    /// A running member.
    ///
    /// @param description what it tells others about itself
    /// @param hasAsked whether it has compared its history with the others in this term
    /// @param wasInContact whether it has had a leader for a while, up to now or to its removal
    /// @param reported the members whose conflicting histories it has raised an alarm for
    /// @param hasAlarm whether it reports lost writes, also from before it started
    /// @param divergedFrom the members whose digests contradict its own
    record Running(
            Identity identity,
            RaftState state,
            JoinResponse description,
            boolean hasAsked,
            boolean wasInContact,
            Set<Long> reported,
            boolean hasAlarm,
            Set<MemberId> divergedFrom)
            implements LocalState {}
}
