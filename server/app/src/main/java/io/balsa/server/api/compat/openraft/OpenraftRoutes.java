package io.balsa.server.api.compat.openraft;

import static io.balsa.server.net.http.HttpMethod.POST;

import io.balsa.raft.Consistency;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.api.compat.openraft.OpenraftRead.Form;
import io.balsa.server.net.http.LocalMember;
import io.balsa.server.service.pipeline.MembershipRequests;
import io.balsa.server.service.pipeline.StoreRequests;

/// The routes of this family, except `GET /metrics`, which others use, too.
public final class OpenraftRoutes {
    private OpenraftRoutes() {}

    /// Adds the routes.
    ///
    /// @param self the addresses of this member
    public static void addTo(
            HttpApi api, StoreRequests requests, MembershipRequests changes, LocalMember self) {
        var versioned = new OpenraftRead(requests, Consistency.LINEARIZABLE, Form.VERSIONED);
        var admin = new OpenraftAdmin(changes, self);
        api.withErrors(new OpenraftErrors(requests.store()::state))
                .on(POST, "/write", new OpenraftWrite(requests))
                .on(POST, "/read", new OpenraftRead(requests, Consistency.LOCAL, Form.TEXT))
                .on(
                        POST,
                        "/consistent_read",
                        new OpenraftRead(requests, Consistency.LINEARIZABLE, Form.TEXT))
                .on(POST, "/linearizable_read", versioned)
                .on(POST, "/follower_read", versioned)
                .on(POST, "/init", admin::init)
                .on(POST, "/add-learner", admin::addLearner)
                .on(POST, "/change-membership", admin::changeMembership);
    }
}
