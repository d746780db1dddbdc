package io.balsa.kv.store.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.store.auth.AuthRole.Permission;
import io.balsa.kv.store.auth.AuthRole.Permission.Access;
import io.balsa.kv.store.auth.AuthState.TokenExpiry;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/// The encoding of an [AuthState] in a snapshot. Equal states have equal bytes.
///
///     isEnabled u8, revision u64, tokenKey
///     users u32, each: name, passwordHash, passwordRevision u64, roles u32, each: name
///     roles u32, each: name, permissions u32, each: access u8, key, end
///     extended tokens u32, each: id u64, expiry u64
///
/// Strings and keys are prefixed with their length (u32).
public final class AuthStateFormat {
    private AuthStateFormat() {}

    /// Appends a state.
    public static void write(AuthState state, DataOutputStream out) throws IOException {
        out.writeBoolean(state.isEnabled());
        out.writeLong(state.revision());
        write(state.tokenKey(), out);
        out.writeInt(state.users().size());
        for (var user : state.users().values()) {
            write(user.name(), out);
            write(user.passwordHash(), out);
            out.writeLong(user.passwordRevision());
            write(user.roles(), out);
        }
        out.writeInt(state.roles().size());
        for (var role : state.roles().values()) {
            write(role.name(), out);
            out.writeInt(role.permissions().size());
            for (var permission : role.permissions()) {
                out.writeByte(Permission.KINDS.indexOf(permission.access()));
                write(permission.keys().key(), out);
                write(permission.keys().end(), out);
            }
        }
        var extensions = state.tokenExtensions().all();
        out.writeInt(extensions.size());
        for (var extension : extensions) {
            out.writeLong(extension.token());
            out.writeLong(extension.epochMillis());
        }
    }

    private static void write(Collection<String> names, DataOutputStream out) throws IOException {
        out.writeInt(names.size());
        for (var name : names) {
            write(name, out);
        }
    }

    private static void write(String text, DataOutputStream out) throws IOException {
        write(Bytes.owning(text.getBytes(UTF_8)), out);
    }

    private static void write(Bytes bytes, DataOutputStream out) throws IOException {
        out.writeInt(bytes.size());
        out.write(bytes.array());
    }

    /// A checksum of a state.
    public static long checksum(AuthState state) {
        var checksum = new CRC32C();
        try {
            var out = new CheckedOutputStream(OutputStream.nullOutputStream(), checksum);
            write(state, new DataOutputStream(out));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return checksum.getValue();
    }

    /// Reads a state.
    public static AuthState read(DataInputStream in) throws IOException {
        var isEnabled = in.readBoolean();
        var revision = in.readLong();
        var tokenKey = bytes(in);
        var users = new TreeMap<String, User>();
        for (var left = count(in); left > 0; left--) {
            var name = text(in);
            var hash = text(in);
            var passwordRevision = in.readLong();
            var roles = new TreeSet<String>();
            for (var more = count(in); more > 0; more--) {
                roles.add(text(in));
            }
            users.put(name, new User(name, hash, passwordRevision, roles));
        }
        var roles = new TreeMap<String, AuthRole>();
        for (var left = count(in); left > 0; left--) {
            var name = text(in);
            var permissions = new ArrayList<Permission>();
            for (var more = count(in); more > 0; more--) {
                permissions.add(new Permission(access(in), new KeyRange(bytes(in), bytes(in))));
            }
            roles.put(name, new AuthRole(name, permissions));
        }
        var extensions = new ArrayList<TokenExpiry>();
        for (var left = count(in); left > 0; left--) {
            extensions.add(new TokenExpiry(in.readLong(), in.readLong()));
        }
        return new AuthState(isEnabled, revision, tokenKey, users, roles)
                .extendTokens(extensions, Long.MIN_VALUE);
    }

    private static Access access(DataInputStream in) throws IOException {
        var number = in.readUnsignedByte();
        if (number >= Permission.KINDS.size()) {
            throw new IOException("the snapshot contains an unknown permission type");
        }
        return Permission.KINDS.get(number);
    }

    private static int count(DataInputStream in) throws IOException {
        var count = in.readInt();
        if (count < 0) {
            throw new IOException("the snapshot contains a negative number of users or roles");
        }
        return count;
    }

    private static String text(DataInputStream in) throws IOException {
        return new String(bytes(in).array(), UTF_8);
    }

    private static Bytes bytes(DataInputStream in) throws IOException {
        var length = count(in);
        var bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException("the snapshot is truncated inside a user or role");
        }
        return Bytes.owning(bytes);
    }
}
