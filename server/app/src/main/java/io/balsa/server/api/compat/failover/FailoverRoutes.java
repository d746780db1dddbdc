package io.balsa.server.api.compat.failover;

import static io.balsa.server.net.http.HttpMethod.GET;
import static io.balsa.server.net.http.HttpMethod.POST;

import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.net.http.HttpHandler;
import io.balsa.server.net.http.LocalMember;
import io.balsa.server.service.pipeline.MembershipRequests;
import io.balsa.server.service.pipeline.StoreRequests;

/// The routes of this family, except `GET /healthz`, which is among the health checks.
public final class FailoverRoutes {
    private FailoverRoutes() {}

    /// Adds the routes.
    ///
    /// @param self the addresses of this member
    /// @param metrics serves `GET /admin/metrics`
    public static void addTo(
            HttpApi api,
            StoreRequests requests,
            MembershipRequests changes,
            LocalMember self,
            HttpHandler metrics) {
        var admin = new FailoverAdmin(changes, self);
        api.withErrors(FailoverErrors::response)
                .on(GET, "/state", new FailoverState(requests.store(), self))
                .on(POST, "/kv/write", new FailoverWrite(requests))
                .on(POST, "/kv/read", new FailoverRead(requests))
                .on(POST, "/admin/init", admin::init)
                .on(POST, "/admin/add-learner", admin::addLearner)
                .on(POST, "/admin/change-membership", admin::changeMembership)
                .onHandler(GET, "/admin/metrics", metrics);
    }
}
