package io.balsa.kv.store.auth;

import static java.util.Collections.unmodifiableSortedMap;

import io.balsa.kv.store.auth.AuthRole.Permission;
import io.balsa.kv.store.auth.AuthRole.Permission.Access;
import io.balsa.kv.store.index.KeySet;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// An immutable set of users and roles.
public final class AuthState {
    /// The user who cannot be deleted while authentication is enabled.
    public static final String ROOT = "root";

    /// No users, and authentication disabled.
    public static final AuthState EMPTY =
            new AuthState(false, 1, Bytes.EMPTY, new TreeMap<>(), new TreeMap<>());

    private final boolean isEnabled;
    private final long revision;
    private final Bytes tokenKey;
    private final TokenExtensions tokenExtensions;
    private final SortedMap<String, User> users;
    private final SortedMap<String, AuthRole> roles;

    /// Each user's merged permissions, cached on first use.
    private final Map<String, PermittedKeys> permitted = new ConcurrentHashMap<>();

    private static final PermittedKeys NOTHING =
            new PermittedKeys(new KeySet(List.of()), new KeySet(List.of()));

    private record PermittedKeys(KeySet read, KeySet write) {}

    AuthState(
            boolean isEnabled,
            long revision,
            Bytes tokenKey,
            SortedMap<String, User> users,
            SortedMap<String, AuthRole> roles) {
        this.isEnabled = isEnabled;
        this.revision = revision;
        this.tokenKey = tokenKey;
        this.tokenExtensions = TokenExtensions.NONE;
        this.users = unmodifiableSortedMap(users);
        this.roles = unmodifiableSortedMap(roles);
    }

    AuthState(AuthState other, TokenExtensions tokenExtensions) {
        this.isEnabled = other.isEnabled;
        this.revision = other.revision;
        this.tokenKey = other.tokenKey;
        this.tokenExtensions = tokenExtensions;
        this.users = other.users;
        this.roles = other.roles;
    }

    /// A state from a backup. It has no [#tokenKey], because a backup must not be enough to sign
    /// tokens.
    public static AuthState of(
            boolean isEnabled, long revision, Collection<User> users, Collection<AuthRole> roles) {
        var usersByName = new TreeMap<String, User>();
        users.forEach(user -> usersByName.put(user.name(), user));
        var rolesByName = new TreeMap<String, AuthRole>();
        roles.forEach(role -> rolesByName.put(role.name(), role));
        return new AuthState(isEnabled, revision, Bytes.EMPTY, usersByName, rolesByName);
    }

    /// Whether authentication is enabled. An upper bound of the memory of the users and roles. Part
    /// of the format.
    public long heapBytes() {
        var bytes = 0L;
        for (var user : users().values()) {
            bytes += heapBytes(user.name().length() + user.passwordHash().length());
            bytes += user.roles().stream().mapToLong(role -> heapBytes(role.length())).sum();
        }
        for (var role : roles().values()) {
            bytes += heapBytes(role.name().length());
            for (var permission : role.permissions()) {
                bytes += heapBytes(permission.keys().key().size() + permission.keys().end().size());
            }
        }
        return bytes;
    }

    /// A character may take two bytes, and a large array as much again.
    private static long heapBytes(int length) {
        return 200 + 4L * length;
    }

    public boolean isEnabled() {
        return isEnabled;
    }

    /// Increases with each change.
    public long revision() {
        return revision;
    }

    /// The secret that signs tokens; empty until authentication is enabled, and after a restore
    /// until the first login.
    public Bytes tokenKey() {
        return tokenKey;
    }

    public TokenExtensions tokenExtensions() {
        return tokenExtensions;
    }

    /// A copy with more extensions of tokens, and without those that have ended by `nowMillis`. It
    /// has the same revision, because no permission changes.
    public AuthState extendTokens(List<TokenExpiry> more, long nowMillis) {
        return new AuthState(this, tokenExtensions.with(more, nowMillis));
    }

    /// The users, by name.
    public SortedMap<String, User> users() {
        return users;
    }

    /// The roles, by name.
    public SortedMap<String, AuthRole> roles() {
        return roles;
    }

    /// Whether the principal authenticated with the user's current password.
    public boolean isCurrent(Principal.User principal) {
        if (principal.passwordRevision() == Principal.User.ANY_PASSWORD) {
            return true;
        }
        var user = users.get(principal.name());
        return user != null && user.passwordRevision() == principal.passwordRevision();
    }

    /// Whether the user has the role `root`.
    public boolean isRoot(String user) {
        var known = users.get(user);
        return known != null && known.roles().contains(AuthRole.ROOT);
    }

    /// Whether the user may read the whole range.
    public boolean mayRead(String user, KeyRange keys) {
        return isRoot(user) || permitted(user).read.contains(keys);
    }

    /// Whether the user may write the whole range.
    public boolean mayWrite(String user, KeyRange keys) {
        return isRoot(user) || permitted(user).write.contains(keys);
    }

    /// Whether the user may read every key of a set.
    ///
    /// @param next returns the set's first key at or after the given one, or null
    public boolean mayReadAll(String user, Function<Bytes, @Nullable Bytes> next) {
        return isRoot(user) || permitted(user).read.containsAll(next);
    }

    /// Whether the user may write every key of a set.
    ///
    /// @param next returns the set's first key at or after the given one, or null
    public boolean mayWriteAll(String user, Function<Bytes, @Nullable Bytes> next) {
        return isRoot(user) || permitted(user).write.containsAll(next);
    }

    private PermittedKeys permitted(String user) {
        var known = users.get(user);
        return known == null
                ? NOTHING
                : permitted.computeIfAbsent(
                        user,
                        _ ->
                                new PermittedKeys(
                                        keys(known, Access.READ), keys(known, Access.WRITE)));
    }

    private KeySet keys(User user, Access wanted) {
        return new KeySet(
                user.roles().stream()
                        .flatMap(role -> Stream.ofNullable(roles.get(role)))
                        .flatMap(role -> role.permissions().stream())
                        .filter(each -> each.access().allows(wanted))
                        .map(Permission::keys)
                        .toList());
    }

    /// When a token expires.
    ///
    /// @param token identifies the token, but is not enough to use it
    public record TokenExpiry(long token, long epochMillis) {}
}
