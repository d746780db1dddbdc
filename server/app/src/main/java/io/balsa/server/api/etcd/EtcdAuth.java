package io.balsa.server.api.etcd;

import static io.balsa.server.kernel.codec.ByteStrings.bytes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.auth.AuthChange;
import io.balsa.kv.store.auth.AuthChange.AddRole;
import io.balsa.kv.store.auth.AuthChange.AddUser;
import io.balsa.kv.store.auth.AuthChange.ChangePassword;
import io.balsa.kv.store.auth.AuthChange.DeleteRole;
import io.balsa.kv.store.auth.AuthChange.DeleteUser;
import io.balsa.kv.store.auth.AuthChange.Disable;
import io.balsa.kv.store.auth.AuthChange.Enable;
import io.balsa.kv.store.auth.AuthChange.GrantPermission;
import io.balsa.kv.store.auth.AuthChange.GrantRole;
import io.balsa.kv.store.auth.AuthChange.RevokePermission;
import io.balsa.kv.store.auth.AuthChange.RevokeRole;
import io.balsa.kv.store.auth.AuthRole.Permission;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.command.Command.ChangeAuth;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.Problem;
import io.balsa.raft.Consistency;
import io.balsa.server.api.binding.GrpcService;
import io.balsa.server.kernel.auth.Login;
import io.balsa.server.kernel.auth.Passwords;
import io.balsa.server.kernel.codec.EtcdMessages;
import io.balsa.server.kernel.pipeline.AuditEvent;
import io.balsa.server.kernel.pipeline.Pipeline;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.pipeline.StoreRequests;
import io.balsa.server.kernel.request.PermissionCheck;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.wire.etcd.AuthDisableResponse;
import io.balsa.wire.etcd.AuthEnableResponse;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthRoleAddRequest;
import io.balsa.wire.etcd.AuthRoleAddResponse;
import io.balsa.wire.etcd.AuthRoleDeleteRequest;
import io.balsa.wire.etcd.AuthRoleDeleteResponse;
import io.balsa.wire.etcd.AuthRoleGetRequest;
import io.balsa.wire.etcd.AuthRoleGetResponse;
import io.balsa.wire.etcd.AuthRoleGrantPermissionRequest;
import io.balsa.wire.etcd.AuthRoleGrantPermissionResponse;
import io.balsa.wire.etcd.AuthRoleListResponse;
import io.balsa.wire.etcd.AuthRoleRevokePermissionRequest;
import io.balsa.wire.etcd.AuthRoleRevokePermissionResponse;
import io.balsa.wire.etcd.AuthStatusResponse;
import io.balsa.wire.etcd.AuthUserAddRequest;
import io.balsa.wire.etcd.AuthUserAddResponse;
import io.balsa.wire.etcd.AuthUserChangePasswordRequest;
import io.balsa.wire.etcd.AuthUserChangePasswordResponse;
import io.balsa.wire.etcd.AuthUserDeleteRequest;
import io.balsa.wire.etcd.AuthUserDeleteResponse;
import io.balsa.wire.etcd.AuthUserGetRequest;
import io.balsa.wire.etcd.AuthUserGetResponse;
import io.balsa.wire.etcd.AuthUserGrantRoleRequest;
import io.balsa.wire.etcd.AuthUserGrantRoleResponse;
import io.balsa.wire.etcd.AuthUserListResponse;
import io.balsa.wire.etcd.AuthUserRevokeRoleRequest;
import io.balsa.wire.etcd.AuthUserRevokeRoleResponse;
import io.balsa.wire.etcd.AuthenticateRequest;
import io.balsa.wire.etcd.AuthenticateResponse;
import io.balsa.wire.etcd.ResponseHeader;
import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.StatusException;

import org.jspecify.annotations.Nullable;

import java.util.Base64;
import java.util.Optional;
import java.util.function.Function;

/// etcd's auth service. The pipeline admits its requests only once this member has caught up, so
/// they can read the locally applied users.
public record EtcdAuth(StoreRequests requests, ResponseHeaders headers, Login login) {
    private static final Status NOT_ENABLED =
            Status.FAILED_PRECONDITION.withDescription("etcdserver: authentication is not enabled");
    private static final Status VERIFY_ONLY =
            Status.UNKNOWN.withDescription("auth: token signing attempted with verify-only key");
    private static final Status FAILED =
            Status.INVALID_ARGUMENT.withDescription(
                    "etcdserver: authentication failed, invalid user ID or password");
    private static final Status NO_PERMISSION_GIVEN =
            Status.INVALID_ARGUMENT.withDescription("etcdserver: permission not given");
    private static final Status BAD_HASH =
            Status.INVALID_ARGUMENT.withDescription(
                    "balsa: hashedPassword must be a bcrypt hash in Base64, with a cost of at most "
                            + Passwords.COST_MAX);
    private static final Status LONG_PASSWORD =
            Status.UNKNOWN.withDescription("bcrypt: password length exceeds 72 bytes");

    public BindableService bind(Pipeline pipeline) {
        return new GrpcService(pipeline, AuthGrpc.getServiceDescriptor(), EtcdErrors::of)
                .unary(AuthGrpc.getAuthEnableMethod(), _ -> authEnable())
                .unary(AuthGrpc.getAuthDisableMethod(), _ -> authDisable())
                .unary(AuthGrpc.getAuthStatusMethod(), _ -> authStatus())
                .unary(AuthGrpc.getAuthenticateMethod(), this::authenticate)
                .unary(AuthGrpc.getUserAddMethod(), this::userAdd)
                .unary(AuthGrpc.getUserGetMethod(), this::userGet)
                .unary(AuthGrpc.getUserListMethod(), _ -> userList())
                .unary(AuthGrpc.getUserDeleteMethod(), this::userDelete)
                .unary(AuthGrpc.getUserChangePasswordMethod(), this::userChangePassword)
                .unary(AuthGrpc.getUserGrantRoleMethod(), this::userGrantRole)
                .unary(AuthGrpc.getUserRevokeRoleMethod(), this::userRevokeRole)
                .unary(AuthGrpc.getRoleAddMethod(), this::roleAdd)
                .unary(AuthGrpc.getRoleGetMethod(), this::roleGet)
                .unary(AuthGrpc.getRoleListMethod(), _ -> roleList())
                .unary(AuthGrpc.getRoleDeleteMethod(), this::roleDelete)
                .unary(AuthGrpc.getRoleGrantPermissionMethod(), this::roleGrantPermission)
                .unary(AuthGrpc.getRoleRevokePermissionMethod(), this::roleRevokePermission);
    }

    private Request<ResponseHeader> change(AuthChange change) {
        return requests.command(new ChangeAuth(change)).map(headers::of);
    }

    /// The users and roles, with the header for a response about them.
    private record AuthView(ResponseHeader header, AuthState state) {}

    private Request<AuthView> read(PermissionCheck requirement) {
        var store = requests.store();
        Function<KvStore, AuthView> view =
                replica ->
                        new AuthView(
                                headers.of(store.state().term(), replica.revision()),
                                replica.auth());
        return Request.of(call -> store.query(call, requirement, view, Consistency.LOCAL))
                .requiring(requirement);
    }

    private Request<AuthStatusResponse> authStatus() {
        return read((_, _) -> null)
                .map(view ->
                        AuthStatusResponse.newBuilder()
                                .setHeader(view.header)
                                .setEnabled(view.state.isEnabled())
                                .setAuthRevision(view.state.revision())
                                .build());
    }

    private Request<AuthenticateResponse> authenticate(AuthenticateRequest request) {
        return Request.of(
                        call -> {
                            if (!requests.store().auth().isEnabled()) {
                                throw NOT_ENABLED.asException();
                            }
                            if (!login.tokens().canCreate()) {
                                throw VERIFY_ONLY.asException();
                            }
                            return login.logIn(
                                            call.networkRequester(),
                                            request.getName(),
                                            request.getPassword())
                                    .thenCombine(
                                            headers.latest(requests.store(), call),
                                            LoginResult::new);
                        })
                .loggedAs(AuditEvent.change("log in as", Bytes.of(request.getName())))
                .map(result ->
                        AuthenticateResponse.newBuilder()
                                .setHeader(result.header)
                                .setToken(result.token.orElseThrow(FAILED::asException))
                                .build());
    }

    private record LoginResult(Optional<String> token, ResponseHeader header) {}

    private Request<AuthUserAddResponse> userAdd(AuthUserAddRequest request)
            throws StatusException {
        var password = request.getOptions().getNoPassword() ? null : request.getPassword();
        return withHash(
                        password,
                        request.getHashedPassword(),
                        hash -> new AddUser(request.getName(), hash))
                .map(header -> AuthUserAddResponse.newBuilder().setHeader(header).build());
    }

    private Request<AuthUserChangePasswordResponse> userChangePassword(
            AuthUserChangePasswordRequest request) throws StatusException {
        return withHash(
                        request.getPassword().isEmpty() ? null : request.getPassword(),
                        request.getHashedPassword(),
                        hash -> new ChangePassword(request.getName(), hash))
                .map(header ->
                        AuthUserChangePasswordResponse.newBuilder().setHeader(header).build());
    }

    /// @param password null for a user without a password
    /// @param hashed a hash to use instead of the password, or empty
    private Request<ResponseHeader> withHash(
            @Nullable String password, String hashed, Function<String, AuthChange> change)
            throws StatusException {
        if (!hashed.isEmpty()) {
            return change(change.apply(decodeHash(hashed)));
        }
        if (password != null && !Passwords.fits(password)) {
            throw LONG_PASSWORD.asException();
        }
        var withoutPassword = change(change.apply(""));
        return password == null
                ? withoutPassword
                : withoutPassword.withAction(call ->
                        login.passwords()
                                .hash(call.requester(), password)
                                .thenCompose(hash ->
                                        requests.store()
                                                .execute(call, new ChangeAuth(change.apply(hash))))
                                .thenApply(headers::of));
    }

    private static String decodeHash(String hashed) throws StatusException {
        try {
            var hash = new String(Base64.getDecoder().decode(hashed), ISO_8859_1);
            if (Passwords.isHash(hash)) {
                return hash;
            }
        } catch (IllegalArgumentException _) {
            // Reported below.
        }
        throw BAD_HASH.asException();
    }

    /// Users may see themselves.
    private Request<AuthUserGetResponse> userGet(AuthUserGetRequest request) {
        return read((authorization, principal) ->
                        authorization.unless(principal, request.getName()::equals))
                .loggedAs(AuditEvent.read("get user", request.getName()))
                .mapLarge(view -> {
                    var user = view.state.users().get(request.getName());
                    if (user == null) {
                        throw RequestFailure.of(Problem.USER_NOT_FOUND);
                    }
                    return AuthUserGetResponse.newBuilder()
                            .setHeader(view.header)
                            .addAllRoles(user.roles())
                            .build();
                });
    }

    private Request<AuthUserListResponse> userList() {
        return read(PermissionCheck.ROOT)
                .mapLarge(view ->
                        AuthUserListResponse.newBuilder()
                                .setHeader(view.header)
                                .addAllUsers(view.state.users().keySet())
                                .build());
    }

    /// Users may see their roles.
    private Request<AuthRoleGetResponse> roleGet(AuthRoleGetRequest request) {
        return read((authorization, principal) ->
                        authorization.unless(
                                principal,
                                user ->
                                        requireNonNull(authorization.state().users().get(user))
                                                .roles()
                                                .contains(request.getRole())))
                .loggedAs(AuditEvent.read("get role", request.getRole()))
                .mapLarge(view -> {
                    var role = view.state.roles().get(request.getRole());
                    if (role == null) {
                        throw RequestFailure.of(Problem.ROLE_NOT_FOUND);
                    }
                    var response = AuthRoleGetResponse.newBuilder().setHeader(view.header);
                    role.permissions()
                            .forEach(each -> response.addPerm(EtcdMessages.permission(each)));
                    return response.build();
                });
    }

    private Request<AuthRoleListResponse> roleList() {
        return read(PermissionCheck.ROOT)
                .mapLarge(view ->
                        AuthRoleListResponse.newBuilder()
                                .setHeader(view.header)
                                .addAllRoles(view.state.roles().keySet())
                                .build());
    }

    private Request<AuthEnableResponse> authEnable() {
        return change(new Enable(login.newTokenKey()))
                .map(header -> AuthEnableResponse.newBuilder().setHeader(header).build());
    }

    private Request<AuthDisableResponse> authDisable() {
        return change(new Disable())
                .map(header -> AuthDisableResponse.newBuilder().setHeader(header).build());
    }

    private Request<AuthUserDeleteResponse> userDelete(AuthUserDeleteRequest request) {
        return change(new DeleteUser(request.getName()))
                .map(header -> AuthUserDeleteResponse.newBuilder().setHeader(header).build());
    }

    private Request<AuthUserGrantRoleResponse> userGrantRole(AuthUserGrantRoleRequest request) {
        return change(new GrantRole(request.getUser(), request.getRole()))
                .map(header -> AuthUserGrantRoleResponse.newBuilder().setHeader(header).build());
    }

    private Request<AuthUserRevokeRoleResponse> userRevokeRole(AuthUserRevokeRoleRequest request) {
        return change(new RevokeRole(request.getName(), request.getRole()))
                .map(header -> AuthUserRevokeRoleResponse.newBuilder().setHeader(header).build());
    }

    private Request<AuthRoleAddResponse> roleAdd(AuthRoleAddRequest request) {
        return change(new AddRole(request.getName()))
                .map(header -> AuthRoleAddResponse.newBuilder().setHeader(header).build());
    }

    private Request<AuthRoleDeleteResponse> roleDelete(AuthRoleDeleteRequest request) {
        return change(new DeleteRole(request.getRole()))
                .map(header -> AuthRoleDeleteResponse.newBuilder().setHeader(header).build());
    }

    private Request<AuthRoleRevokePermissionResponse> roleRevokePermission(
            AuthRoleRevokePermissionRequest request) {
        return change(
                        new RevokePermission(
                                request.getRole(),
                                new KeyRange(
                                        bytes(request.getKey()), bytes(request.getRangeEnd()))))
                .map(header ->
                        AuthRoleRevokePermissionResponse.newBuilder().setHeader(header).build());
    }

    private Request<AuthRoleGrantPermissionResponse> roleGrantPermission(
            AuthRoleGrantPermissionRequest request) throws StatusException {
        var wanted = request.getPerm();
        var access = wanted.getPermTypeValue();
        if (!request.hasPerm() || access < 0 || access >= Permission.KINDS.size()) {
            throw NO_PERMISSION_GIVEN.asException();
        }
        var keys = new KeyRange(bytes(wanted.getKey()), bytes(wanted.getRangeEnd()));
        return change(
                        new GrantPermission(
                                request.getName(),
                                new Permission(Permission.KINDS.get(access), keys)))
                .map(header ->
                        AuthRoleGrantPermissionResponse.newBuilder().setHeader(header).build());
    }
}
