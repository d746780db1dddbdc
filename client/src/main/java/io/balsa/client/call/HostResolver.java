package io.balsa.client.call;

import static java.util.Objects.requireNonNull;

import io.balsa.client.Endpoint;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.concurrent.Executor;

/// Looks up a host name with an underscore, such as that of a Compose service. gRPC's own resolver
/// rejects it, because `java.net.URI` finds no host in it.
final class HostResolver extends NameResolver {
    private final Endpoint endpoint;
    private final Executor blocking;
    private @Nullable Listener2 listener;

    private HostResolver(Endpoint endpoint, Executor blocking) {
        this.endpoint = endpoint;
        this.blocking = blocking;
    }

    static Factory factory(Endpoint endpoint) {
        return new Factory() {
            @Override
            public NameResolver newNameResolver(URI target, Args args) {
                return new HostResolver(endpoint, requireNonNull(args.getOffloadExecutor()));
            }

            @Override
            public String getDefaultScheme() {
                return "dns";
            }
        };
    }

    @Override
    public String getServiceAuthority() {
        return endpoint.toString();
    }

    @Override
    public void start(Listener2 listener) {
        this.listener = listener;
        refresh();
    }

    /// gRPC calls this whenever a connection fails, so a member is found at a new address.
    @Override
    public void refresh() {
        var started = requireNonNull(listener);
        blocking.execute(() -> resolve(started));
    }

    private void resolve(Listener2 started) {
        try {
            var found = new ArrayList<EquivalentAddressGroup>();
            for (var address : InetAddress.getAllByName(endpoint.host())) {
                found.add(
                        new EquivalentAddressGroup(
                                new InetSocketAddress(address, endpoint.port())));
            }
            var result =
                    ResolutionResult.newBuilder().setAddressesOrError(StatusOr.fromValue(found));
            started.onResult(result.build());
        } catch (UnknownHostException unknown) {
            var why = "cannot resolve the host name " + endpoint.host();
            started.onError(Status.UNAVAILABLE.withDescription(why).withCause(unknown));
        }
    }

    @Override
    public void shutdown() {
        // It holds nothing between lookups.
    }
}
