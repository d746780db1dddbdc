package io.balsa.client.call;

import static java.util.Objects.requireNonNullElse;

import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions.Backoff;
import io.balsa.client.Endpoint;
import io.balsa.client.call.CallRequest.Target;
import io.balsa.client.internal.ClientRuntime;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// Chooses the member for the first attempt and for each retry.
public final class EndpointSelector {
    private static final long DETOUR_NANOS = 10_000_000_000L;

    private final List<Endpoint> endpoints;
    private final Connections connections;
    private final ClientRuntime runtime;
    private final ClientLog log;
    private final AtomicInteger turn = new AtomicInteger();
    private volatile Endpoint preferred;
    private volatile boolean hasPreferredFailed;
    private volatile @Nullable Detour detour;
    private volatile @Nullable Endpoint leader;
    private volatile @Nullable CallFailure lastFailure;

    EndpointSelector(
            List<Endpoint> endpoints,
            Connections connections,
            ClientRuntime runtime,
            ClientLog log) {
        this.endpoints = endpoints;
        this.connections = connections;
        this.runtime = runtime;
        this.log = log;
        this.preferred = endpoints.get(0);
    }

    /// The backoff after this many consecutive failures; zero until every endpoint has been tried.
    public long pauseNanos(Target target, int failureCount, Backoff backoff) {
        var round = round(target);
        return failureCount % round == 0
                ? backoff.nanos(failureCount / round - 1, runtime.random())
                : 0;
    }

    /// The number of attempts that it takes to try every endpoint.
    int round(Target target) {
        return target instanceof Target.One ? 1 : endpoints.size();
    }

    /// The first endpoint until it fails or is slow, and then the next member that has responded.
    public Endpoint preferred() {
        return preferred;
    }

    /// Sends the calls of `slow` to `fast`: permanently if it was preferred, otherwise for a while.
    void avoid(Endpoint slow, Endpoint fast) {
        detour = new Detour(slow, fast, runtime.nanoTime() + DETOUR_NANOS);
        if (slow.equals(preferred)) {
            prefer(fast);
        }
    }

    private record Detour(Endpoint slow, Endpoint fast, long until) {}

    /// The member that stands in for `endpoint`; null unless that is being avoided.
    private @Nullable Endpoint substitute(Endpoint endpoint) {
        var known = detour;
        return known != null && known.slow.equals(endpoint) && runtime.nanoTime() - known.until < 0
                ? known.fast
                : null;
    }

    private void prefer(Endpoint endpoint) {
        preferred = endpoint;
        hasPreferredFailed = false;
    }

    /// The first member to try, or null if the leader must be discovered.
    @Nullable Endpoint first(Target target) {
        if (target instanceof Target.One one) {
            return one.endpoint();
        } else if (target instanceof Target.Followers) {
            return follower();
        }
        return searchesLeader(target) ? leader : preferred;
    }

    /// An in-process member forwards changes to the leader.
    private boolean searchesLeader(Target target) {
        return target instanceof Target.Leader && connections.canReachOthers();
    }

    private Endpoint follower() {
        var next = inTurn();
        var follower = next.equals(leader) ? inTurn() : next;
        return requireNonNullElse(substitute(follower), follower);
    }

    private Endpoint inTurn() {
        return endpoints.get(Math.floorMod(turn.getAndIncrement(), endpoints.size()));
    }

    /// The member to try after a failure: the next endpoint, or the leader from the failure's hint;
    /// null if the leader must be discovered.
    public @Nullable Endpoint next(Target target, Endpoint failed, CallFailure failure) {
        log.onFailure(failed, failure);
        lastFailure = failure;
        if (failed.equals(preferred)) {
            hasPreferredFailed = true;
        }
        if (target instanceof Target.One) {
            return failed;
        }
        if (failed.equals(leader)) {
            leader = null;
        }
        var named =
                failure.leader()
                        .map(CallFailure.Leader::clientAddress)
                        .map(connections::reachable)
                        .orElse(null);
        if (named != null && !named.equals(failed)) {
            leader = named;
        }
        var known = detour;
        if (known != null && known.fast.equals(failed)) {
            detour = null;
        }
        var following = endpoints.get((endpoints.indexOf(failed) + 1) % endpoints.size());
        return searchesLeader(target) ? leader : requireNonNullElse(substitute(failed), following);
    }

    /// The latest failure of any call, unless one has succeeded since.
    @Nullable CallFailure lastFailure() {
        return lastFailure;
    }

    /// Records a successful response from this member.
    public void onSuccess(Target target, Endpoint endpoint) {
        log.onSuccess(endpoint);
        if (lastFailure != null) {
            lastFailure = null;
        }
        if (target instanceof Target.AnyMember && hasPreferredFailed) {
            prefer(endpoint);
        } else if (target instanceof Target.Leader) {
            leader = endpoint;
        }
    }
}
