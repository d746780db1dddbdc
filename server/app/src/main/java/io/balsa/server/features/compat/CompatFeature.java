package io.balsa.server.features.compat;

import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.features.Feature;
import io.balsa.server.features.FeatureContext;
import io.balsa.server.features.RunningFeature;
import io.balsa.server.features.compat.failover.FailoverRoutes;
import io.balsa.server.features.compat.openraft.OpenraftMetrics;
import io.balsa.server.features.compat.openraft.OpenraftRoutes;
import io.balsa.server.port.http.HttpHandler;

/// The HTTP routes of two other Raft key-value servers, so that their clients work unchanged.
public final class CompatFeature implements Feature {
    /// `/state` includes key-values only for a caller that may read all of them.
    private static final String ENDPOINTS =
            """
            GET /state                     PUBLIC     LOCAL   RANGE           READ
            POST /kv/write                 USER       LOCAL   WRITE           CHANGE
            POST /write                    USER       LOCAL   WRITE           CHANGE
            POST /kv/read                  USER       LOCAL   READ            READ
            POST /read                     USER       LOCAL   READ            READ
            POST /consistent_read          USER       LOCAL   READ            READ
            POST /linearizable_read        USER       LOCAL   READ            READ
            POST /follower_read            USER       LOCAL   READ            READ
            POST /init                     BOOTSTRAP  LOCAL   ADMINISTRATION  CHANGE
            POST /admin/init               BOOTSTRAP  LOCAL   ADMINISTRATION  CHANGE
            POST /add-learner              ADMIN      LATEST  ADMINISTRATION  CHANGE
            POST /admin/add-learner        ADMIN      LATEST  ADMINISTRATION  CHANGE
            POST /change-membership        ADMIN      LATEST  ADMINISTRATION  CHANGE
            POST /admin/change-membership  ADMIN      LATEST  ADMINISTRATION  CHANGE
            GET /admin/metrics             BOOTSTRAP  LOCAL   MONITORING      READ
            """;

    @Override
    public String endpoints() {
        return ENDPOINTS;
    }

    @Override
    public RunningFeature start(FeatureContext member) {
        var kernel = member.kernel();
        var metrics = new OpenraftMetrics(kernel.store()::state);
        return new RunningFeature() {
            @Override
            public void addRoutes(HttpApi api) {
                FailoverRoutes.addTo(
                        api, kernel.requests(), kernel.membership(), member.self(), metrics);
                OpenraftRoutes.addTo(api, kernel.requests(), kernel.membership(), member.self());
            }

            @Override
            public HttpHandler metricsAsJson() {
                return metrics;
            }
        };
    }
}
