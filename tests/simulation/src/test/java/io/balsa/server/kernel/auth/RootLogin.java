package io.balsa.server.kernel.auth;

import static com.google.protobuf.ByteString.copyFromUtf8;

import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.AuthDisableRequest;
import io.balsa.wire.etcd.AuthEnableRequest;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthUserAddRequest;
import io.balsa.wire.etcd.AuthUserChangePasswordRequest;
import io.balsa.wire.etcd.AuthUserGrantRoleRequest;
import io.balsa.wire.etcd.AuthenticateRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.RangeRequest;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;

/// A client that logs in as `root`.
record RootLogin(VirtualMembers members) {
    private static final String ROOT = "root";
    private static final String PASSWORD = "secret";

    /// Adds `root` and enables authentication.
    void enable(SimulatedServer server) {
        var auth = AuthGrpc.newBlockingStub(members.channel(server));
        auth.userAdd(AuthUserAddRequest.newBuilder().setName(ROOT).setPassword(PASSWORD).build());
        auth.userGrantRole(
                AuthUserGrantRoleRequest.newBuilder().setUser(ROOT).setRole(ROOT).build());
        auth.authEnable(AuthEnableRequest.getDefaultInstance());
    }

    String logIn(SimulatedServer server) {
        var request = AuthenticateRequest.newBuilder().setName(ROOT).setPassword(PASSWORD).build();
        return AuthGrpc.newBlockingStub(members.channel(server)).authenticate(request).getToken();
    }

    void disableAndEnable(SimulatedServer server, String token) {
        var auth = AuthGrpc.newBlockingStub(channel(server, token));
        auth.authDisable(AuthDisableRequest.getDefaultInstance());
        auth.authEnable(AuthEnableRequest.getDefaultInstance());
    }

    void setPasswordAgain(SimulatedServer server, String token) {
        var change = AuthUserChangePasswordRequest.newBuilder().setName(ROOT).setPassword(PASSWORD);
        AuthGrpc.newBlockingStub(channel(server, token)).userChangePassword(change.build());
    }

    /// Uses the token.
    boolean isAccepted(SimulatedServer server, String token) {
        try {
            var _ =
                    KVGrpc.newBlockingStub(channel(server, token))
                            .range(RangeRequest.newBuilder().setKey(copyFromUtf8("a")).build());
            return true;
        } catch (StatusRuntimeException failure) {
            if (failure.getStatus().getCode() != Status.Code.UNAUTHENTICATED) {
                throw failure;
            }
            return false;
        }
    }

    Channel channel(SimulatedServer server, String token) {
        return ClientInterceptors.intercept(
                members.channel(server),
                MetadataUtils.newAttachHeadersInterceptor(SimulatedApiClient.headers(token)));
    }
}
