package io.balsa.server.api.admin.health;

import io.balsa.server.service.health.Readiness;
import io.grpc.BindableService;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.protobuf.services.HealthStatusManager;

/// `grpc.health.v1`, which reports the periodic check of [Readiness].
public final class GrpcHealth {
    private GrpcHealth() {}

    public static BindableService of(Readiness readiness) {
        var health = new HealthStatusManager();
        readiness.listen(isReady ->
                health.setStatus(
                        HealthStatusManager.SERVICE_NAME_ALL_SERVICES,
                        isReady ? ServingStatus.SERVING : ServingStatus.NOT_SERVING));
        return health.getHealthService();
    }
}
