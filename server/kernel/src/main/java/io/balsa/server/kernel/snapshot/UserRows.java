package io.balsa.server.kernel.snapshot;

import static io.balsa.server.kernel.snapshot.SnapshotWriter.bytes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;

import io.balsa.kv.store.auth.AuthRole;
import io.balsa.kv.store.auth.AuthRole.Permission;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.User;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.server.kernel.codec.ByteStrings;
import io.balsa.server.kernel.codec.EtcdMessages;
import io.balsa.server.kernel.snapshot.BoltWriter.EntryConsumer;
import io.balsa.wire.etcd.UserAddOptions;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.TreeSet;

/// etcd's rows for users and roles.
record UserRows(AuthState state) {
    static final String SETTINGS = "auth";
    static final String USERS = "authUsers";
    static final String ROLES = "authRoles";

    private static final String ENABLED = "authEnabled";
    private static final String REVISION = "authRevision";

    void settings(EntryConsumer consumer) throws IOException {
        consumer.take(bytes(ENABLED), new byte[] {(byte) (state.isEnabled() ? 1 : 0)});
        consumer.take(
                bytes(REVISION), ByteBuffer.allocate(Long.BYTES).putLong(state.revision()).array());
    }

    void users(EntryConsumer consumer) throws IOException {
        for (var user : state.users().values()) {
            var row =
                    io.balsa.wire.etcd.User.newBuilder()
                            .setName(ByteString.copyFromUtf8(user.name()))
                            .setPassword(ByteString.copyFromUtf8(user.passwordHash()))
                            .addAllRoles(user.roles())
                            .setOptions(
                                    UserAddOptions.newBuilder()
                                            .setNoPassword(user.passwordHash().isEmpty()));
            consumer.take(user.name().getBytes(UTF_8), row.build().toByteArray());
        }
    }

    void roles(EntryConsumer consumer) throws IOException {
        for (var role : state.roles().values()) {
            var row =
                    io.balsa.wire.etcd.Role.newBuilder()
                            .setName(ByteString.copyFromUtf8(role.name()));
            role.permissions().forEach(each -> row.addKeyPermission(EtcdMessages.permission(each)));
            consumer.take(role.name().getBytes(UTF_8), row.build().toByteArray());
        }
    }

    /// Reads the auth state. The rows have no token signing key: the restored cluster generates its
    /// own.
    static AuthState read(BoltReader database) throws IOException {
        var settings = new long[] {0, AuthState.EMPTY.revision()};
        database.forEach(
                SETTINGS,
                (key, value) -> {
                    if (Arrays.equals(key, bytes(ENABLED))) {
                        settings[0] = value.length == 1 ? value[0] : 0;
                    } else if (Arrays.equals(key, bytes(REVISION)) && value.length == Long.BYTES) {
                        settings[1] = ByteBuffer.wrap(value).getLong();
                    }
                });
        var revision = Math.max(settings[1], AuthState.EMPTY.revision());

        var users = new ArrayList<User>();
        database.forEach(
                USERS,
                (_, value) -> {
                    var row = io.balsa.wire.etcd.User.parseFrom(value);
                    users.add(
                            new User(
                                    row.getName().toStringUtf8(),
                                    row.getPassword().toStringUtf8(),
                                    revision,
                                    new TreeSet<>(row.getRolesList())));
                });
        var roles = new ArrayList<AuthRole>();
        database.forEach(ROLES, (_, value) -> roles.add(role(value)));
        return users.isEmpty() && roles.isEmpty()
                ? AuthState.EMPTY
                : AuthState.of(settings[0] == 1, revision, users, roles);
    }

    private static AuthRole role(byte[] value) throws IOException {
        var row = io.balsa.wire.etcd.Role.parseFrom(value);
        var permissions = new ArrayList<Permission>();
        for (var each : row.getKeyPermissionList()) {
            var kind = each.getPermTypeValue();
            if (kind < 0 || kind >= Permission.KINDS.size()) {
                throw new IOException("it has a permission of an unknown kind, " + kind);
            }
            var keys =
                    new KeyRange(
                            ByteStrings.bytes(each.getKey()),
                            ByteStrings.bytes(each.getRangeEnd()));
            permissions.add(new Permission(Permission.KINDS.get(kind), keys));
        }
        return new AuthRole(row.getName().toStringUtf8(), permissions);
    }

    /// Rejects rows that [#read] would restore as different users, or with authentication disabled.
    static void check(BoltReader database) throws IOException {
        var hasRoot = new boolean[1];
        database.forEach(
                USERS,
                (key, value) -> {
                    var user = io.balsa.wire.etcd.User.parseFrom(value);
                    checkName("user", key, user.getName());
                    hasRoot[0] |=
                            user.getName().toStringUtf8().equals(AuthState.ROOT)
                                    && user.getRolesList().contains(AuthRole.ROOT);
                });
        database.forEach(
                ROLES,
                (key, value) -> {
                    checkName("role", key, io.balsa.wire.etcd.Role.parseFrom(value).getName());
                    var _ = role(value);
                });
        database.forEach(SETTINGS, (key, value) -> checkSetting(key, value, hasRoot[0]));
    }

    private static void checkName(String kind, byte[] key, ByteString name) throws IOException {
        if (name.isEmpty() || !name.isValidUtf8()) {
            throw new IOException("the name of a %s is empty or not valid UTF-8".formatted(kind));
        }
        if (!Arrays.equals(key, name.toByteArray())) {
            throw BoltReader.corrupt("a %s is stored under another name".formatted(kind));
        }
    }

    private static void checkSetting(byte[] key, byte[] value, boolean hasRoot) throws IOException {
        if (Arrays.equals(key, bytes(ENABLED))) {
            if (value.length != 1 || (value[0] != 0 && value[0] != 1)) {
                throw BoltReader.corrupt("authentication is neither enabled nor disabled");
            }
            if (value[0] == 1 && !hasRoot) {
                throw BoltReader.corrupt(
                        "authentication is enabled without a user root that has the role root");
            }
        } else if (Arrays.equals(key, bytes(REVISION))) {
            if (value.length != Long.BYTES) {
                throw BoltReader.corrupt("the auth revision is not a number");
            }
            var revision = ByteBuffer.wrap(value).getLong();
            SnapshotFile.checkRange("the auth revision", revision, 0, SnapshotFile.REVISION_MAX);
        }
    }
}
