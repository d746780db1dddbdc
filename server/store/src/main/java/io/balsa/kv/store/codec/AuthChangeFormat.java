package io.balsa.kv.store.codec;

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
import io.balsa.kv.store.auth.AuthChange.InitTokenKey;
import io.balsa.kv.store.auth.AuthChange.RevokePermission;
import io.balsa.kv.store.auth.AuthChange.RevokeRole;
import io.balsa.kv.store.auth.AuthChange.RotateTokenKey;
import io.balsa.kv.store.auth.AuthRole.Permission;
import io.balsa.kv.store.codec.CommandFormat.CommandWriter;
import io.balsa.kv.store.codec.CommandReader.MalformedCommandException;
import io.balsa.kv.store.model.Bytes;

/// The encoding of an [AuthChange] in the log: its type number, then its fields in order. A
/// permission is its access number, `key:bytes` and `end:bytes`.
final class AuthChangeFormat {
    private static final int ENABLE = 1;
    private static final int DISABLE = 2;
    private static final int ADD_USER = 3;
    private static final int DELETE_USER = 4;
    private static final int CHANGE_PASSWORD = 5;
    private static final int GRANT_ROLE = 6;
    private static final int REVOKE_ROLE = 7;
    private static final int ADD_ROLE = 8;
    private static final int DELETE_ROLE = 9;
    private static final int GRANT_PERMISSION = 10;
    private static final int REVOKE_PERMISSION = 11;
    private static final int ROTATE_TOKEN_KEY = 12;
    private static final int INIT_TOKEN_KEY = 13;

    private AuthChangeFormat() {}

    static void write(CommandWriter writer, AuthChange change) {
        switch (change) {
            case Enable(var key) -> writeKey(writer, ENABLE, key);
            case RotateTokenKey(var key) -> writeKey(writer, ROTATE_TOKEN_KEY, key);
            case InitTokenKey(var key) -> writeKey(writer, INIT_TOKEN_KEY, key);
            case Disable _ -> writer.octet(DISABLE);
            case AddUser(var name, var hash) -> write(writer, ADD_USER, name, hash);
            case DeleteUser(var name) -> write(writer, DELETE_USER, name);
            case ChangePassword(var name, var hash) -> write(writer, CHANGE_PASSWORD, name, hash);
            case GrantRole(var user, var role) -> write(writer, GRANT_ROLE, user, role);
            case RevokeRole(var user, var role) -> write(writer, REVOKE_ROLE, user, role);
            case AddRole(var name) -> write(writer, ADD_ROLE, name);
            case DeleteRole(var name) -> write(writer, DELETE_ROLE, name);
            case GrantPermission(var role, Permission(var access, var keys)) -> {
                write(writer, GRANT_PERMISSION, role);
                writer.octet(Permission.KINDS.indexOf(access));
                writer.bytes(keys.key());
                writer.bytes(keys.end());
            }
            case RevokePermission(var role, var keys) -> {
                write(writer, REVOKE_PERMISSION, role);
                writer.bytes(keys.key());
                writer.bytes(keys.end());
            }
        }
    }

    private static void write(CommandWriter writer, int change, String... texts) {
        writer.octet(change);
        for (var text : texts) {
            writer.text(text);
        }
    }

    private static void writeKey(CommandWriter writer, int change, Bytes tokenKey) {
        writer.octet(change);
        writer.bytes(tokenKey);
    }

    static AuthChange read(CommandReader reader) throws MalformedCommandException {
        return switch (reader.octet()) {
            case ENABLE -> new Enable(reader.bytes());
            case ROTATE_TOKEN_KEY -> new RotateTokenKey(reader.bytes());
            case INIT_TOKEN_KEY -> new InitTokenKey(reader.bytes());
            case DISABLE -> new Disable();
            case ADD_USER -> new AddUser(reader.text(), reader.text());
            case DELETE_USER -> new DeleteUser(reader.text());
            case CHANGE_PASSWORD -> new ChangePassword(reader.text(), reader.text());
            case GRANT_ROLE -> new GrantRole(reader.text(), reader.text());
            case REVOKE_ROLE -> new RevokeRole(reader.text(), reader.text());
            case ADD_ROLE -> new AddRole(reader.text());
            case DELETE_ROLE -> new DeleteRole(reader.text());
            case GRANT_PERMISSION -> new GrantPermission(reader.text(), permission(reader));
            case REVOKE_PERMISSION -> new RevokePermission(reader.text(), reader.keys());
            default -> throw CommandReader.malformed();
        };
    }

    private static Permission permission(CommandReader reader) throws MalformedCommandException {
        var access = CommandReader.one(Permission.KINDS, reader.octet());
        return new Permission(access, reader.keys());
    }
}
