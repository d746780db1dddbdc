package io.balsa.simulator.property.access;

import static java.util.Objects.requireNonNullElse;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.KvResult;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.grpc.Metadata;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Every version of the [AccessRules] that the ledger has gone through, and every token that a
/// member has issued.
public final class AccessHistory {
    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private final SimulatedCluster cluster;
    private final KnownPasswords passwords;
    private final List<Version> versions = new ArrayList<>();
    private final Map<String, Credential.Token> tokens = new HashMap<>();

    /// @param since the revision of the store when the rules took effect
    private record Version(AccessRules rules, long since) {}

    /// Follows the ledger. Listeners that are added later see it up to date.
    public AccessHistory(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.passwords = new KnownPasswords(cluster.clientNetwork());
        versions.add(new Version(AccessRules.FIRST, KvStore.FIRST_REVISION));
        cluster.ledger().listen(this::onCommit);
    }

    private void onCommit(Ledger.Commit commit) {
        if (commit.command() instanceof Command.ChangeAuth(var change)
                && commit.result() instanceof KvResult.AuthResult(var revision)) {
            versions.add(new Version(latest().after(change, passwords::withHash), revision));
        }
    }

    public AccessRules latest() {
        return versions.getLast().rules;
    }

    public AccessRules at(long authRevision) {
        return versions.get((int) authRevision - 1).rules;
    }

    /// The versions from an auth revision up to the latest.
    Stream<AccessRules> since(long authRevision) {
        return LongStream.rangeClosed(authRevision, latest().revision()).mapToObj(this::at);
    }

    /// The auth revision under which a revision of the store was written.
    long authRevisionOf(long revision) {
        return Math.max(1, versions.stream().filter(each -> each.since < revision).count());
    }

    void onIssued(String token, Credential.Token credential) {
        tokens.computeIfAbsent(token, _ -> credential).epochs().addAll(credential.epochs());
    }

    /// What a token proves.
    public Credential credential(@Nullable String token) {
        if (token == null) {
            return Credential.NONE;
        }
        return token.equals(cluster.adminToken())
                ? Credential.ADMIN_TOKEN
                : requireNonNullElse(tokens.get(token), Credential.NONE);
    }

    /// What the headers of a call prove.
    Credential credentialIn(Metadata headers) {
        var bearer = headers.get(AUTHORIZATION);
        return headers.containsKey(TOKEN) || bearer == null
                ? credential(headers.get(TOKEN))
                : credential(bearer.replace("Bearer ", ""));
    }
}
