package io.balsa.simulator.workload.users;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.property.access.AccessHistory;
import io.balsa.simulator.property.access.AccessRules;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.AuthDisableRequest;
import io.balsa.wire.etcd.AuthEnableRequest;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthRoleAddRequest;
import io.balsa.wire.etcd.AuthRoleDeleteRequest;
import io.balsa.wire.etcd.AuthRoleGrantPermissionRequest;
import io.balsa.wire.etcd.AuthRoleRevokePermissionRequest;
import io.balsa.wire.etcd.AuthUserAddRequest;
import io.balsa.wire.etcd.AuthUserChangePasswordRequest;
import io.balsa.wire.etcd.AuthUserDeleteRequest;
import io.balsa.wire.etcd.AuthUserGrantRoleRequest;
import io.balsa.wire.etcd.AuthUserRevokeRoleRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.Permission;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.RotateTokenKeyRequest;
import io.grpc.Status;

import java.util.ArrayList;
import java.util.List;

/// Sets up users and roles, enables authentication, and then keeps changing who may do what.
///
/// Its requests may be applied late or twice. That does no harm, because the properties follow the
/// ledger, and each change is chosen from the latest rules.
final class Administrator {
    private static final long CHANGE_MILLIS = 250;
    private static final long RETRY_MILLIS = 50;

    private final WorkloadContext context;
    private final AccessHistory history;
    private final Attempts attempts;
    private final SimulatedApiClient client;
    private int passwords;
    private boolean isFinishing;
    private boolean isDone;

    Administrator(WorkloadContext context, AccessHistory history, Attempts attempts) {
        this.context = context;
        this.history = history;
        this.attempts = attempts;
        this.client = context.cluster().newClient("administrator");
    }

    void start() {
        var accounts = new ArrayList<Attempt<?, ?>>();
        var grants = new ArrayList<Attempt<?, ?>>();
        accounts.add(addUser(AccessRules.ROOT, WorkloadContext.ROOT_PASSWORD));
        grants.add(grantRole(AccessRules.ROOT, AccessRules.ROOT));
        for (var tenant : Tenant.ALL) {
            accounts.addAll(List.of(addUser(tenant.name(), newPassword()), addRole(tenant)));
            grants.addAll(
                    List.of(
                            grantRole(tenant.name(), tenant.name()),
                            grant(tenant, tenant, Permission.Type.READWRITE)));
        }
        if (context.oneIn(2)) {
            grants.add(grantRole(Tenant.BOB.name(), AccessRules.ROOT));
        }
        sendAll(
                accounts,
                () -> {
                    createLease();
                    sendAll(grants, this::next);
                });
    }

    /// Makes no more changes, except to enable authentication.
    void finish() {
        isFinishing = true;
    }

    boolean isDone() {
        return isDone;
    }

    /// Writes the secrets of all tenants, which only permitted streams may then reveal.
    void writeSecrets() {
        var txn = TxnRequest.newBuilder();
        Tenant.ALL.forEach(tenant ->
                txn.addSuccess(RequestOp.newBuilder().setRequestPut(Attempts.put(tenant))));
        client.start(() -> context.call(client, KVGrpc.getTxnMethod(), txn.build(), (_, _) -> {}));
    }

    /// Not retried: most runs have the lease, and that is enough.
    private void createLease() {
        context.call(
                client,
                LeaseGrpc.getLeaseGrantMethod(),
                Attempts.grant(),
                (granted, _) -> {
                    if (granted != null) {
                        var put =
                                PutRequest.newBuilder()
                                        .setKey(Tenant.ALICE.key("leased"))
                                        .setLease(granted.getID());
                        context.call(
                                client,
                                KVGrpc.getPutMethod(),
                                put.build(),
                                (_, status) -> {
                                    if (status.isOk()) {
                                        attempts.useLease(granted.getID());
                                    }
                                });
                    }
                });
    }

    private void next() {
        if (!history.latest().isEnabled()) {
            send(
                    new Attempt<>(
                            AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance()),
                    this::pause);
        } else if (isFinishing) {
            isDone = true;
        } else {
            sendInOrder(drawChange(context.any(Tenant.ALL)));
        }
    }

    private void pause() {
        client.startAfter(isFinishing ? 0 : context.drawNanos(CHANGE_MILLIS), this::next);
    }

    private List<Attempt<?, ?>> drawChange(Tenant tenant) {
        var name = tenant.name();
        return switch (context.random().nextInt(16)) {
            case 0, 1, 2 -> List.of(changePassword(name));
            case 3, 4, 5 -> List.of(toggleRole(Tenant.BOB.name(), AccessRules.ROOT));
            case 6, 7 -> List.of(toggleRole(name, name));
            case 8, 9 ->
                    List.of(
                            grant(
                                    tenant,
                                    context.any(Tenant.ALL),
                                    Permission.Type.forNumber(context.random().nextInt(3))));
            case 10 -> List.of(revoke(tenant, context.any(Tenant.ALL)));
            case 11, 12 ->
                    List.of(
                            new Attempt<>(
                                    AuthGrpc.getUserDeleteMethod(),
                                    AuthUserDeleteRequest.newBuilder().setName(name).build()),
                            addUser(name, newPassword()),
                            grantRole(name, name));
            case 13 ->
                    List.of(
                            new Attempt<>(
                                    AuthGrpc.getRoleDeleteMethod(),
                                    AuthRoleDeleteRequest.newBuilder().setRole(name).build()),
                            addRole(tenant),
                            grant(tenant, tenant, Permission.Type.READWRITE));
            case 14 ->
                    List.of(
                            new Attempt<>(
                                    AdminServiceGrpc.getRotateTokenKeyMethod(),
                                    RotateTokenKeyRequest.getDefaultInstance()));
            default ->
                    List.of(
                            new Attempt<>(
                                    AuthGrpc.getAuthDisableMethod(),
                                    AuthDisableRequest.getDefaultInstance()));
        };
    }

    // ---- Sending ----

    private void sendInOrder(List<Attempt<?, ?>> changes) {
        if (changes.isEmpty()) {
            pause();
        } else {
            send(changes.getFirst(), () -> sendInOrder(changes.subList(1, changes.size())));
        }
    }

    private void sendAll(List<Attempt<?, ?>> changes, Runnable then) {
        var open = new ArrayList<>(changes);
        for (var change : changes) {
            send(
                    change,
                    () -> {
                        open.remove(change);
                        if (open.isEmpty()) {
                            then.run();
                        }
                    });
        }
    }

    /// Retries until the change is applied, or is rejected because it no longer makes a difference.
    private void send(Attempt<?, ?> change, Runnable then) {
        change.send(
                client,
                context.anyAddress(),
                WorkloadContext.ADMIN_TOKEN,
                status -> {
                    if (status.isOk() || isRedundant(status)) {
                        then.run();
                    } else {
                        client.startAfter(
                                context.drawNanos(RETRY_MILLIS), () -> send(change, then));
                    }
                });
    }

    private static boolean isRedundant(Status status) {
        return String.valueOf(status.getDescription())
                .matches(".*(already exists|name not found|not granted).*");
    }

    // ---- Requests ----

    private String newPassword() {
        return "password-" + ++passwords;
    }

    private static Attempt<?, ?> addUser(String name, String password) {
        return new Attempt<>(
                AuthGrpc.getUserAddMethod(),
                AuthUserAddRequest.newBuilder().setName(name).setPassword(password).build());
    }

    private Attempt<?, ?> changePassword(String name) {
        return new Attempt<>(
                AuthGrpc.getUserChangePasswordMethod(),
                AuthUserChangePasswordRequest.newBuilder()
                        .setName(name)
                        .setPassword(newPassword())
                        .build());
    }

    private static Attempt<?, ?> addRole(Tenant tenant) {
        return new Attempt<>(
                AuthGrpc.getRoleAddMethod(),
                AuthRoleAddRequest.newBuilder().setName(tenant.name()).build());
    }

    private Attempt<?, ?> toggleRole(String name, String role) {
        var user = history.latest().users().get(name);
        return user == null || !user.roles().contains(role)
                ? grantRole(name, role)
                : new Attempt<>(
                        AuthGrpc.getUserRevokeRoleMethod(),
                        AuthUserRevokeRoleRequest.newBuilder().setName(name).setRole(role).build());
    }

    private static Attempt<?, ?> grantRole(String name, String role) {
        return new Attempt<>(
                AuthGrpc.getUserGrantRoleMethod(),
                AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(role).build());
    }

    /// Gives the role of `tenant` access to the keys of `owner`.
    private static Attempt<?, ?> grant(Tenant tenant, Tenant owner, Permission.Type type) {
        var permission =
                Permission.newBuilder()
                        .setPermType(type)
                        .setKey(owner.start())
                        .setRangeEnd(owner.end());
        return new Attempt<>(
                AuthGrpc.getRoleGrantPermissionMethod(),
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName(tenant.name())
                        .setPerm(permission)
                        .build());
    }

    private static Attempt<?, ?> revoke(Tenant tenant, Tenant owner) {
        return new Attempt<>(
                AuthGrpc.getRoleRevokePermissionMethod(),
                AuthRoleRevokePermissionRequest.newBuilder()
                        .setRole(tenant.name())
                        .setKey(owner.start())
                        .setRangeEnd(owner.end())
                        .build());
    }
}
