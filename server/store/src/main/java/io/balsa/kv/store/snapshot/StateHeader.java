package io.balsa.kv.store.snapshot;

import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.command.RevisionTimes;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.LostChanges;
import io.balsa.kv.store.model.MemberAttributes;
import io.balsa.kv.store.model.Outcome;
import io.balsa.kv.store.model.Quota;
import io.balsa.kv.store.mvcc.HistorySize;
import io.balsa.kv.store.mvcc.MvccStore.Revisions;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.SessionTable;

import java.util.List;
import java.util.SortedMap;

/// Everything in a snapshot except the index. Each delta repeats it in full.
///
/// @param clusterVersion the version that all members support
public record StateHeader(
        Revisions revisions,
        List<HistorySize.Bucket> historySizes,
        int clusterVersion,
        boolean rejectsPuts,
        boolean hasOverflowed,
        boolean needsBump,
        boolean isBeforeGap,
        boolean isFrozen,
        Bytes backupState,
        RevisionTimes times,
        SortedMap<MemberId, Quota> quotas,
        SortedMap<MemberId, MemberAttributes> members,
        List<SessionTable.Frozen<Bytes, Outcome>> sessions,
        List<Lease> leases,
        AuthState auth,
        LostChanges lost) {}
