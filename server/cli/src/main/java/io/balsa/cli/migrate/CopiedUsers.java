package io.balsa.cli.migrate;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.kv.store.auth.AuthRole;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.User;
import io.balsa.server.kernel.codec.EtcdMessages;
import io.balsa.wire.etcd.AuthEnableRequest;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthGrpc.AuthBlockingStub;
import io.balsa.wire.etcd.AuthRoleAddRequest;
import io.balsa.wire.etcd.AuthRoleDeleteRequest;
import io.balsa.wire.etcd.AuthRoleGrantPermissionRequest;
import io.balsa.wire.etcd.AuthRoleListRequest;
import io.balsa.wire.etcd.AuthStatusRequest;
import io.balsa.wire.etcd.AuthUserAddRequest;
import io.balsa.wire.etcd.AuthUserChangePasswordRequest;
import io.balsa.wire.etcd.AuthUserDeleteRequest;
import io.balsa.wire.etcd.AuthUserGrantRoleRequest;
import io.balsa.wire.etcd.AuthUserListRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

import org.jspecify.annotations.Nullable;

import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The copies of etcd's users and roles in the new cluster. Each copy replaces the one before, so
/// what was withdrawn in etcd is withdrawn there too. Authentication is never disabled.
///
/// Confined to one thread.
final class CopiedUsers {
    private final EtcdConnection etcd;
    private final EtcdConnection balsa;
    private final Consumer<String> report;

    /// The version of the last copy; empty if it is unknown.
    private OptionalLong copied = OptionalLong.empty();

    /// @param report receives progress messages
    CopiedUsers(EtcdConnection etcd, EtcdConnection balsa, Consumer<String> report) {
        this.etcd = etcd;
        this.balsa = balsa;
        this.report = report;
    }

    /// A number that changes with etcd's users and roles. Empty if it has some, and is older than
    /// etcd 3.5, which added the auth revision to the API.
    OptionalLong version() {
        if (users(etcd).isEmpty() && roles(etcd).isEmpty()) {
            return OptionalLong.of(0);
        }
        try {
            var status =
                    etcd.call(
                            AuthGrpc::newBlockingStub,
                            stub -> stub.authStatus(AuthStatusRequest.getDefaultInstance()));
            // Enabling authentication does not raise the revision.
            return OptionalLong.of(2 * status.getAuthRevision() + (status.getEnabled() ? 1 : 0));
        } catch (CommandLineFailure failure) {
            if (Status.fromThrowable(failure).getCode() != Status.Code.UNIMPLEMENTED) {
                throw failure;
            }
            return OptionalLong.empty();
        }
    }

    boolean hasCopied(OptionalLong version) {
        return version.isPresent() && version.equals(copied);
    }

    private static List<String> users(EtcdConnection cluster) {
        var request = AuthUserListRequest.getDefaultInstance();
        return cluster.call(AuthGrpc::newBlockingStub, stub -> stub.userList(request))
                .getUsersList();
    }

    private static List<String> roles(EtcdConnection cluster) {
        var request = AuthRoleListRequest.getDefaultInstance();
        return cluster.call(AuthGrpc::newBlockingStub, stub -> stub.roleList(request))
                .getRolesList();
    }

    /// Fails if the first copy would delete users or roles that only the new cluster has.
    void requireNoOthers(AuthState auth) {
        var others = onlyInBalsa(auth);
        if (!others.isEmpty()) {
            throw CommandLineFailure.failed("Balsa is not empty: etcd lacks its " + others)
                    .hint("Delete them, and add them again after the switch, or add them to etcd.");
        }
    }

    /// Empty if there are none.
    private String onlyInBalsa(AuthState auth) {
        var users =
                users(balsa).stream()
                        .filter(name -> !name.equals(AuthState.ROOT) && !name.equals(balsa.user()))
                        .filter(name -> !auth.users().containsKey(name))
                        .map(name -> "user " + name);
        var roles =
                roles(balsa).stream()
                        .filter(name ->
                                !name.equals(AuthRole.ROOT) && !auth.roles().containsKey(name))
                        .map(name -> "role " + name);
        return Stream.concat(users, roles).collect(Collectors.joining(", "));
    }

    /// @param version what [#version] returned before `auth` was read
    void copy(AuthState auth, OptionalLong version) {
        if (auth.isEnabled() && !balsa.hasCredentials()) {
            throw CommandLineFailure.usage(
                            "etcd has authentication enabled, so Balsa will have it too")
                    .hint("Pass --user or a client certificate with the role root for Balsa.");
        }
        var withdrawn = onlyInBalsa(auth);
        if (!withdrawn.isEmpty()) {
            report.accept("deleting what etcd no longer has: " + withdrawn);
        }
        var own = balsa.user();
        deleteAllBut(own);
        auth.roles().values().forEach(this::copyRole);
        auth.users().values().forEach(this::copyUser);
        if (auth.isEnabled()) {
            balsa.call(
                    AuthGrpc::newBlockingStub,
                    stub -> stub.authEnable(AuthEnableRequest.getDefaultInstance()));
            replaceAdministrators(auth, own);
        }
        copied = version;
        report.accept(
                "copied %d users and %d roles%s"
                        .formatted(
                                auth.users().size(),
                                auth.roles().size(),
                                auth.isEnabled() ? ", and enabled authentication" : ""));
    }

    /// Deletes all users and roles, except for `root` and the user that makes these calls.
    private void deleteAllBut(@Nullable String own) {
        for (var user : users(balsa)) {
            if (!user.equals(AuthState.ROOT) && !user.equals(own)) {
                deleteUser(user);
            }
        }
        for (var role : roles(balsa)) {
            var deletion = AuthRoleDeleteRequest.newBuilder().setRole(role).build();
            if (!role.equals(AuthRole.ROOT)) {
                unlessDone(stub -> stub.roleDelete(deletion));
            }
        }
    }

    private void deleteUser(String name) {
        var deletion = AuthUserDeleteRequest.newBuilder().setName(name).build();
        unlessDone(stub -> stub.userDelete(deletion));
    }

    /// Gives the users that [#deleteAllBut] has spared their passwords of etcd. That ends the login
    /// of `own`, so the calls then go on with the credentials for etcd.
    private void replaceAdministrators(AuthState auth, @Nullable String own) {
        if (!AuthState.ROOT.equals(own)) {
            changePassword(requireNonNull(auth.users().get(AuthState.ROOT)));
        }
        if (own == null) {
            return;
        }
        var user = auth.users().get(own);
        if (etcd.user() == null) {
            report.accept("user %s keeps its password and its role in Balsa".formatted(own));
        } else if (user != null && (own.equals(AuthState.ROOT) || own.equals(etcd.user()))) {
            changePassword(user);
            balsa.logInLike(etcd);
        } else {
            balsa.logInLike(etcd);
            deleteUser(own);
            Optional.ofNullable(user).ifPresent(this::copyUser);
        }
    }

    private void changePassword(User user) {
        var change =
                AuthUserChangePasswordRequest.newBuilder()
                        .setName(user.name())
                        .setHashedPassword(encodedHash(user))
                        .build();
        balsa.call(AuthGrpc::newBlockingStub, stub -> stub.userChangePassword(change));
    }

    private void copyRole(AuthRole role) {
        var addition = AuthRoleAddRequest.newBuilder().setName(role.name()).build();
        unlessDone(stub -> stub.roleAdd(addition));
        for (var permission : role.permissions()) {
            var grant =
                    AuthRoleGrantPermissionRequest.newBuilder()
                            .setName(role.name())
                            .setPerm(EtcdMessages.permission(permission))
                            .build();
            try {
                balsa.call(AuthGrpc::newBlockingStub, stub -> stub.roleGrantPermission(grant));
            } catch (CommandLineFailure failure) {
                throw failure.note(
                        ("A permission of the role %s was not copied. If its range is empty or"
                                        + " reversed, revoke it in etcd.")
                                .formatted(role.name()));
            }
        }
    }

    private void copyUser(User user) {
        var hash = encodedHash(user);
        var addition = AuthUserAddRequest.newBuilder().setName(user.name()).setHashedPassword(hash);
        addition.getOptionsBuilder().setNoPassword(hash.isEmpty());
        unlessDone(stub -> stub.userAdd(addition.build()));
        for (var role : user.roles()) {
            var grant =
                    AuthUserGrantRoleRequest.newBuilder()
                            .setUser(user.name())
                            .setRole(role)
                            .build();
            balsa.call(AuthGrpc::newBlockingStub, stub -> stub.userGrantRole(grant));
        }
    }

    private static String encodedHash(User user) {
        return Base64.getEncoder().encodeToString(user.passwordHash().getBytes(ISO_8859_1));
    }

    /// Adds or deletes something, unless it exists already or is already gone.
    private void unlessDone(Function<AuthBlockingStub, ?> change) {
        balsa.call(
                AuthGrpc::newBlockingStub,
                stub -> {
                    try {
                        var _ = change.apply(stub);
                    } catch (StatusRuntimeException failure) {
                        if (failure.getStatus().getCode() != Status.Code.FAILED_PRECONDITION) {
                            throw failure;
                        }
                    }
                    return true;
                });
    }
}
