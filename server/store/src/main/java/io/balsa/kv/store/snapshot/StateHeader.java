package io.balsa.kv.store.snapshot;

import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.mvcc.MvccStore.Revisions;
import io.balsa.kv.store.session.Sessions;

import java.util.List;

/// Everything that a snapshot holds beside pairs and changes. A delta holds all of it again.
///
/// @param clusterVersion the version that all members understand
public record StateHeader(
        Revisions revisions,
        int clusterVersion,
        boolean rejectsPuts,
        long quota,
        List<Sessions.Frozen> sessions,
        List<Lease> leases,
        AuthState auth) {}
