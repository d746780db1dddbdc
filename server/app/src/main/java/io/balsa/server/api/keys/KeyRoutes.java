package io.balsa.server.api.keys;

import static io.balsa.server.net.http.HttpMethod.DELETE;
import static io.balsa.server.net.http.HttpMethod.GET;
import static io.balsa.server.net.http.HttpMethod.POST;

import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.service.lease.Leases;
import io.balsa.server.service.pipeline.StoreRequests;
import io.balsa.server.service.time.TimeMarker;

/// The routes of this family.
///
/// `POST /kv/write` and `POST /kv/read` of the failover family must come first. So the keys `write`
/// and `read` cannot be set with `POST /kv/{key}`; use `POST /kv/write` for them.
public final class KeyRoutes {
    private KeyRoutes() {}

    /// Adds the routes for keys.
    public static void addTo(HttpApi api, StoreRequests requests, Leases leases, TimeMarker time) {
        var key = new SingleKey(requests);
        api.withErrors(KeyErrors::response)
                .on(GET, "/kv/{key}", key::read)
                .on(POST, "/kv/{key}", key::put)
                .on(DELETE, "/kv/{key}", key::delete)
                .on(POST, "/storage/sizes", new KeySizes(requests.store()))
                .on(POST, "/storage/search", new KeySearch(requests.store()))
                .on(GET, "/leases", new LeaseList(leases))
                .on(POST, "/storage/times", new RevisionTimesRoute(time));
    }
}
