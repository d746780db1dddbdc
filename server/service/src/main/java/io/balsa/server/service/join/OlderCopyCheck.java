package io.balsa.server.service.join;

import io.balsa.raft.log.LogStore;
import io.balsa.raft.log.LogWrite;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.transport.Identity;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinResponse;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// Asks, before a sole voter starts, whether its cluster has grown since its data was written.
///
/// Any other member with an older copy of its data needs votes to lead, so its leader has time to
/// notice it. A sole voter would elect itself at once, beside that leader.
///
/// A sole voter has every committed entry of its cluster. So the check is never wrong about a copy
/// that it calls older. It misses one if no other member is reachable.
public final class OlderCopyCheck {
    private static final Logger LOG = LoggerFactory.getLogger(OlderCopyCheck.class);

    private final Identity member;
    private final long membershipIndex;

    private OlderCopyCheck(Identity member, long membershipIndex) {
        this.member = member;
        this.membershipIndex = membershipIndex;
    }

    /// Empty unless the member would elect itself with this data.
    public static Optional<OlderCopyCheck> of(Identity member, MemberStores stores) {
        return stores.membership()
                .filter(latest -> latest.membership().voters().equals(Set.of(member.member())))
                .filter(_ -> !stores.log().recovery().ballot().repairing())
                .map(latest -> new OlderCopyCheck(member, latest.index()));
    }

    /// Calls the join addresses. Never fails.
    public CompletableFuture<Boolean> isOlder(PeerNetwork network, Applicant self) {
        var request =
                JoinRequest.newBuilder()
                        .setMemberId(member.member().value())
                        .setMembershipIndex(membershipIndex)
                        .build();
        return PeerSurvey.of(network, self.otherJoinAddresses(), request)
                .thenApply(survey ->
                        survey.from(member.cluster()).anyMatch(JoinResponse::getHasOutgrownCaller));
    }

    /// Records that the member has lost entries, so that it does not campaign before a leader has
    /// caught it up. The log must be opened again before the member starts.
    public static void recordLoss(LogStore log) throws IOException {
        LOG.warn(
                "this member is the only voter in its data, but its cluster has grown since: the"
                        + " data is an older copy. Waiting for the leader to send what is missing");
        var recovered = log.recovery();
        var last = recovered.log().lastEntry();
        log.write(new LogWrite(recovered.ballot().withCorruption(last), last.index(), List.of()));
    }
}
