package io.balsa.client.users;

import com.google.protobuf.ByteString;

import io.balsa.client.BalsaClient;
import io.balsa.client.Bytes;
import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions.Login;
import io.balsa.client.KeyRange;
import io.balsa.client.call.CallContext;
import io.balsa.client.call.CallRequest;
import io.balsa.client.call.CallRequest.RetryPolicy;
import io.balsa.client.call.CallRequest.Target;
import io.balsa.client.call.Clients;
import io.balsa.wire.etcd.AuthDisableRequest;
import io.balsa.wire.etcd.AuthEnableRequest;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthRoleAddRequest;
import io.balsa.wire.etcd.AuthRoleDeleteRequest;
import io.balsa.wire.etcd.AuthRoleGetRequest;
import io.balsa.wire.etcd.AuthRoleGrantPermissionRequest;
import io.balsa.wire.etcd.AuthRoleListRequest;
import io.balsa.wire.etcd.AuthRoleRevokePermissionRequest;
import io.balsa.wire.etcd.AuthStatusRequest;
import io.balsa.wire.etcd.AuthStatusResponse;
import io.balsa.wire.etcd.AuthUserAddRequest;
import io.balsa.wire.etcd.AuthUserChangePasswordRequest;
import io.balsa.wire.etcd.AuthUserDeleteRequest;
import io.balsa.wire.etcd.AuthUserGetRequest;
import io.balsa.wire.etcd.AuthUserGetResponse;
import io.balsa.wire.etcd.AuthUserGrantRoleRequest;
import io.balsa.wire.etcd.AuthUserListRequest;
import io.balsa.wire.etcd.AuthUserRevokeRoleRequest;
import io.balsa.wire.etcd.UserAddOptions;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.RotateTokenKeyRequest;
import io.grpc.MethodDescriptor;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Asynchronous management of users, roles and permissions.
///
/// Thread-safe. Every future completes within the timeout, with the response or a [CallFailure], on
/// a thread that may block.
public final class AsyncUsers {
    private final CallContext callContext;
    private final Duration time;

    /// The same as [BalsaClient#asyncUsers].
    public static AsyncUsers of(BalsaClient client) {
        var context = Clients.contextOf(client);
        return new AsyncUsers(context, context.options().timeout());
    }

    private AsyncUsers(CallContext callContext, Duration time) {
        this.callContext = callContext;
        this.time = time;
    }

    /// A copy with a different timeout per call.
    public AsyncUsers withTimeout(Duration timeout) {
        return new AsyncUsers(callContext, timeout);
    }

    /// Enables authentication. Requires a user `root` with the role `root`.
    public CompletableFuture<Void> enable() {
        return change(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance());
    }

    /// Disables authentication. Users and roles are kept.
    public CompletableFuture<Void> disable() {
        return change(AuthGrpc.getAuthDisableMethod(), AuthDisableRequest.getDefaultInstance());
    }

    /// Rotates the token signing key, for example after a member's disk was compromised. Every
    /// token becomes invalid, and clients log in again. Not available with etcd.
    public CompletableFuture<Void> rotateTokenKey() {
        return change(
                AdminServiceGrpc.getRotateTokenKeyMethod(),
                RotateTokenKeyRequest.getDefaultInstance());
    }

    /// Whether authentication is enabled.
    public CompletableFuture<Boolean> isEnabled() {
        return read(AuthGrpc.getAuthStatusMethod(), AuthStatusRequest.getDefaultInstance())
                .thenApply(AuthStatusResponse::getEnabled);
    }

    /// Adds a user without roles.
    public CompletableFuture<Void> add(Login user) {
        var request =
                AuthUserAddRequest.newBuilder()
                        .setName(user.user())
                        .setPassword(user.password())
                        .build();
        return change(AuthGrpc.getUserAddMethod(), request);
    }

    /// Adds a user who authenticates with a client certificate that has this common name.
    public CompletableFuture<Void> addWithoutPassword(String user) {
        var request =
                AuthUserAddRequest.newBuilder()
                        .setName(user)
                        .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
                        .build();
        return change(AuthGrpc.getUserAddMethod(), request);
    }

    /// Deletes a user. That user's requests are rejected from then on.
    public CompletableFuture<Void> delete(String user) {
        return change(
                AuthGrpc.getUserDeleteMethod(),
                AuthUserDeleteRequest.newBuilder().setName(user).build());
    }

    /// Changes a user's password. The user must log in again.
    public CompletableFuture<Void> changePassword(Login user) {
        var request =
                AuthUserChangePasswordRequest.newBuilder()
                        .setName(user.user())
                        .setPassword(user.password())
                        .build();
        return change(AuthGrpc.getUserChangePasswordMethod(), request);
    }

    /// The names of all users, in order.
    public CompletableFuture<List<String>> list() {
        return read(AuthGrpc.getUserListMethod(), AuthUserListRequest.getDefaultInstance())
                .thenApply(response -> List.copyOf(response.getUsersList()));
    }

    /// The roles of a user, in order.
    public CompletableFuture<List<String>> rolesOf(String user) {
        return read(
                        AuthGrpc.getUserGetMethod(),
                        AuthUserGetRequest.newBuilder().setName(user).build())
                .thenApply(AuthUserGetResponse::getRolesList)
                .thenApply(List::copyOf);
    }

    /// Grants a role to a user. The role `root` has all permissions.
    public CompletableFuture<Void> grantRole(String user, String role) {
        return change(
                AuthGrpc.getUserGrantRoleMethod(),
                AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role).build());
    }

    /// Revokes a role from a user.
    public CompletableFuture<Void> revokeRole(String user, String role) {
        return change(
                AuthGrpc.getUserRevokeRoleMethod(),
                AuthUserRevokeRoleRequest.newBuilder().setName(user).setRole(role).build());
    }

    /// Adds a role without permissions.
    public CompletableFuture<Void> addRole(String role) {
        return change(
                AuthGrpc.getRoleAddMethod(), AuthRoleAddRequest.newBuilder().setName(role).build());
    }

    /// Deletes a role and revokes it from all users.
    public CompletableFuture<Void> deleteRole(String role) {
        return change(
                AuthGrpc.getRoleDeleteMethod(),
                AuthRoleDeleteRequest.newBuilder().setRole(role).build());
    }

    /// The names of all roles, in order.
    public CompletableFuture<List<String>> roles() {
        return read(AuthGrpc.getRoleListMethod(), AuthRoleListRequest.getDefaultInstance())
                .thenApply(response -> List.copyOf(response.getRolesList()));
    }

    /// The permissions of a role, in key order.
    public CompletableFuture<List<Permission>> permissionsOf(String role) {
        return read(
                        AuthGrpc.getRoleGetMethod(),
                        AuthRoleGetRequest.newBuilder().setRole(role).build())
                .thenApply(response ->
                        response.getPermList().stream().map(AsyncUsers::permission).toList());
    }

    private static Permission permission(io.balsa.wire.etcd.Permission wire) {
        return new Permission(
                Permission.Type.valueOf(wire.getPermType().name()),
                new KeyRange(
                        Bytes.copyOf(wire.getKey().asReadOnlyByteBuffer()),
                        Bytes.copyOf(wire.getRangeEnd().asReadOnlyByteBuffer())));
    }

    /// Grants a permission to a role, replacing any for the same key range.
    public CompletableFuture<Void> grant(String role, Permission.Type access, KeyRange keys) {
        var permission =
                io.balsa.wire.etcd.Permission.newBuilder()
                        .setPermType(io.balsa.wire.etcd.Permission.Type.valueOf(access.name()))
                        .setKey(ByteString.copyFrom(keys.first().buffer()))
                        .setRangeEnd(ByteString.copyFrom(keys.end().buffer()));
        return change(
                AuthGrpc.getRoleGrantPermissionMethod(),
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName(role)
                        .setPerm(permission)
                        .build());
    }

    /// Revokes a role's permission for exactly this key range.
    public CompletableFuture<Void> revoke(String role, KeyRange keys) {
        return change(
                AuthGrpc.getRoleRevokePermissionMethod(),
                AuthRoleRevokePermissionRequest.newBuilder()
                        .setRole(role)
                        .setKey(ByteString.copyFrom(keys.first().buffer()))
                        .setRangeEnd(ByteString.copyFrom(keys.end().buffer()))
                        .build());
    }

    private <Q, A> CompletableFuture<A> read(MethodDescriptor<Q, A> method, Q request) {
        return callContext.call(
                new CallRequest<>(method, request, new Target.AnyMember(), RetryPolicy.READ), time);
    }

    private <Q> CompletableFuture<Void> change(MethodDescriptor<Q, ?> method, Q request) {
        return callContext
                .call(
                        new CallRequest<>(
                                method,
                                request,
                                new Target.AnyMember(),
                                RetryPolicy.IF_NOT_APPLIED),
                        time)
                .thenApply(ignored -> null);
    }
}
