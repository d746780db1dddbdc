package io.balsa.server.kernel.pipeline;

import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.Principal;
import io.balsa.kv.store.command.Authorization;
import io.balsa.kv.store.model.Problem;
import io.balsa.raft.model.Ballot;
import io.balsa.server.kernel.auth.Authenticator;
import io.balsa.server.kernel.auth.Authenticator.AdminPolicy;
import io.balsa.server.kernel.auth.Authenticator.Identity;
import io.balsa.server.kernel.auth.RootPassword;
import io.balsa.server.kernel.request.CallerCredentials;
import io.balsa.server.kernel.request.NotAMember;
import io.balsa.server.kernel.request.PermissionCheck;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.request.RequestMemory.CallClassifier;
import io.balsa.server.kernel.request.admission.Requester;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification.Reserve;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;

import java.net.SocketAddress;

/// Decides who a client is, whose budget it is charged to, and whether it may make a request.
/// Thread-safe.
///
/// @param recovered this member's ballot at startup
public record AccessControl(
        Endpoints endpoints,
        ReplicatedStore store,
        Authenticator authenticator,
        AdminPolicy adminPolicy,
        RootPassword rootPassword,
        Ballot recovered)
        implements CallClassifier {

    Identity identify(CallerCredentials credentials) {
        return authenticator.identify(
                store.auth(), credentials.token(), credentials.session(), credentials.address());
    }

    /// Counts the token as in use until the result is run, which must happen once.
    public Runnable hold(String token) {
        return authenticator.tokens().hold(token);
    }

    /// Whether this member's auth state is recent enough to authorize calls of the endpoint.
    boolean canDecide(EndpointRules endpoint, Identity client) {
        return store.hasCaughtUp()
                || (endpoint.access() == EndpointRules.Access.BOOTSTRAP
                        && NotAMember.isBlank(store.state(), recovered))
                || (endpoint.access() == EndpointRules.Access.DIAGNOSIS && isAlwaysAdmin(client));
    }

    /// Whether only the configuration proves that the client is an administrator. While
    /// authentication is enabled, the user `root` exists and has the role `root`.
    boolean isAlwaysAdmin(Identity client) {
        return client.token() != Identity.Token.USER
                && client.principal() instanceof Principal.User(var name, _)
                && name.equals(AuthState.ROOT)
                && adminPolicy.rejection(client) == null;
    }

    /// Why the client may not make a request, according to this member's state; null if it may.
    @Nullable RequestFailure rejection(
            EndpointRules endpoint, Identity client, PermissionCheck ofRequest) {
        // A member that belongs to no cluster cannot enable authentication before its bootstrap.
        if (rootPassword.isPending() && !NotAMember.isBlank(store.state(), recovered)) {
            return RequestFailure.rejected(
                    Reason.OVERLOADED, "authentication is being enabled: retry");
        }
        var users = store.auth();
        return switch (endpoint.access()) {
            case PUBLIC, LOGIN -> null;
            case USER -> rejection(users, client, PermissionCheck.USER, ofRequest);
            case ROOT -> rejection(users, client, PermissionCheck.ROOT, ofRequest);
            case ADMIN, BOOTSTRAP, DIAGNOSIS ->
                    users.isEnabled()
                            ? rejection(users, client, PermissionCheck.ROOT, ofRequest)
                            : adminPolicy.rejection(client);
        };
    }

    private static @Nullable RequestFailure rejection(
            AuthState users,
            Identity client,
            PermissionCheck ofEndpoint,
            PermissionCheck ofRequest) {
        if (!users.isEnabled()) {
            return null;
        }
        if (client.token() == Identity.Token.INVALID) {
            return RequestFailure.of(Problem.INVALID_AUTH_TOKEN);
        }
        if (client.token() == Identity.Token.UNVERIFIED) {
            return RequestFailure.rejected(
                    Reason.OVERLOADED,
                    "too many invalid tokens from this network: retry in a second");
        }
        var authorization = Authorization.ignoringLeases(users);
        var problem = ofEndpoint.check(authorization, client.principal());
        problem = problem != null ? problem : ofRequest.check(authorization, client.principal());
        return problem == null ? null : RequestFailure.of(problem);
    }

    /// Whose budgets a client is charged to: its user's. A client without a user is charged to its
    /// network while authentication is disabled, and otherwise to the budgets that all
    /// unauthenticated clients share.
    Object owner(Identity client, @Nullable SocketAddress address) {
        var users = store.auth();
        if (client.principal() instanceof Principal.User(var name, _)
                && (!users.isEnabled() || users.users().containsKey(name))) {
            return name;
        }
        return users.isEnabled() ? Principal.ANONYMOUS : Requester.network(address);
    }

    @Override
    public Classification classify(String endpoint, CallerCredentials credentials) {
        var owner = owner(identify(credentials), credentials.address());
        var reserve = endpoints.isRenewal(endpoint) ? Reserve.RENEWAL : Reserve.NONE;
        return owner.equals(Principal.ANONYMOUS)
                ? new Classification(Requester.network(credentials.address()), false, reserve)
                : new Classification(owner, true, reserve);
    }

    @Override
    public boolean needsStore(String endpoint) {
        return endpoints.needsStore(endpoint);
    }
}
