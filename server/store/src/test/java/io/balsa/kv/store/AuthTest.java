package io.balsa.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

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
import io.balsa.kv.store.auth.AuthRole.Permission.Access;
import io.balsa.kv.store.auth.Principal;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.command.Command.ChangeAuth;
import io.balsa.kv.store.command.Command.Compact;
import io.balsa.kv.store.command.Command.Execute;
import io.balsa.kv.store.command.Command.GrantLease;
import io.balsa.kv.store.command.Command.OnBehalfOf;
import io.balsa.kv.store.command.Command.RevokeLease;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Compare;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.AuthResult;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RangeQuery;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// Users, roles and permission checks.
class AuthTest {
    private static final Bytes SECRET = Bytes.of("secret");

    private final LoggedStore store = new LoggedStore();

    /// `ann` may read `[a, c)` and `[c, e)`, and write `[b, d)`. `bob` may do nothing.
    @BeforeEach
    void addUsers() {
        for (var user : List.of("root", "ann", "bob")) {
            change(new AddUser(user, "hash of " + user));
        }
        change(new GrantRole("root", "root"));
        change(new AddRole("some"));
        change(new GrantRole("ann", "some"));
        grant(Access.READ, "a", "c");
        grant(Access.READ, "c", "e");
        grant(Access.WRITE, "b", "d");
        store.apply(new Put(Bytes.of("a"), Bytes.of("1"), false));
        change(new Enable(SECRET));
    }

    private void grant(Access access, String from, String to) {
        change(new GrantPermission("some", new Permission(access, range(from, to))));
    }

    private static KeyRange range(String from, String to) {
        return new KeyRange(Bytes.of(from), Bytes.of(to));
    }

    private void change(AuthChange change) {
        assertThat(changed("root", change)).isNull();
    }

    private @Nullable Problem changed(String user, AuthChange change) {
        return problem(apply(new OnBehalfOf(new Principal.User(user), new ChangeAuth(change))));
    }

    private KvResult apply(Command command) {
        return store.apply(CommandFormat.encode(command));
    }

    private static @Nullable Problem problem(KvResult result) {
        return result instanceof Rejected(_, var problem) ? problem : null;
    }

    private @Nullable Problem request(String user, Operation operation) {
        return problem(
                operation.isReadOnly()
                        ? store.store.authorization().check(new Principal.User(user), operation)
                                        == null
                                ? store.store.read(operation)
                                : new Rejected(0, Problem.PERMISSION_DENIED)
                        : apply(
                                new OnBehalfOf(
                                        new Principal.User(user),
                                        new Execute(operation, null, WorkLimits.DEFAULT))));
    }

    private static Operation operation(String kind, String key, String end) {
        var keys = range(key, end);
        return switch (kind) {
            case "read" -> RangeQuery.of(keys);
            case "put" -> new Put(keys.key(), Bytes.of("v"), false);
            case "swap" -> new Put(keys.key(), Bytes.of("v"), true);
            case "delete" -> new DeleteRange(keys, false);
            case "take" -> new DeleteRange(keys, true);
            default -> throw new IllegalArgumentException(kind);
        };
    }

    @ParameterizedTest
    @CsvSource({
        "read, a, '', yes", "read, a, e, yes", "read, a, f, no", "read, 'd', '\0', no",
        "read, e, '', no", "put, b, '', yes", "put, a, '', no", "put, d, '', no",
        "swap, b, '', yes", "delete, b, d, yes", "delete, b, e, no", "take, b, d, yes",
    })
    void aUserMayAccessTheUnionOfTheirPermissions(
            String kind, String key, String end, String permitted) {
        var operation = operation(kind, key, end);
        var expected = permitted.equals("yes") ? null : Problem.PERMISSION_DENIED;

        assertThat(request("ann", operation)).isEqualTo(expected);
        assertThat(request("bob", operation)).isEqualTo(Problem.PERMISSION_DENIED);
        assertThat(request("root", operation)).isNull();
    }

    /// Otherwise a transaction could leak keys that its user may not read.
    @Test
    void everyPartOfATransactionNeedsPermission() {
        var allowed = operation("put", "b", "");
        for (var denied : List.of(operation("put", "x", ""), operation("read", "x", ""))) {
            var inner = new Txn(List.of(), List.of(), List.of(denied));
            assertThat(request("ann", new Txn(List.of(), List.of(allowed, denied), List.of())))
                    .isEqualTo(Problem.PERMISSION_DENIED);
            assertThat(request("ann", new Txn(List.of(), List.of(allowed, inner), List.of())))
                    .isEqualTo(Problem.PERMISSION_DENIED);
        }
        var compare = Compare.absent(Bytes.of("x"));
        assertThat(request("ann", new Txn(List.of(compare), List.of(allowed), List.of())))
                .isEqualTo(Problem.PERMISSION_DENIED);
        assertThat(request("ann", new Txn(List.of(), List.of(allowed), List.of()))).isNull();
    }

    @Test
    void returnsAPreviousValueOnlyWithReadPermission() {
        change(new AddRole("writer"));
        change(new GrantPermission("writer", new Permission(Access.WRITE, range("x", ""))));
        change(new GrantRole("bob", "writer"));

        assertThat(request("bob", operation("put", "x", ""))).isNull();
        assertThat(request("bob", operation("swap", "x", ""))).isEqualTo(Problem.PERMISSION_DENIED);
        assertThat(request("bob", operation("take", "x", ""))).isEqualTo(Problem.PERMISSION_DENIED);
        assertThat(request("bob", operation("delete", "x", ""))).isNull();
    }

    @Test
    void revokingOrAttachingToALeaseRequiresWriteAccessToAllItsKeys() {
        assertThat(
                        problem(
                                apply(
                                        new OnBehalfOf(
                                                new Principal.User("bob"),
                                                new GrantLease(7, 1_000)))))
                .isNull();
        var foreign = new Put(Bytes.of("x"), Bytes.of("v"), 7L, false);
        assertThat(request("root", foreign)).isNull();

        var own = new Put(Bytes.of("b"), Bytes.of("v"), 7L, false);
        assertThat(request("ann", own)).isEqualTo(Problem.PERMISSION_DENIED);
        assertThat(problem(apply(new OnBehalfOf(new Principal.User("ann"), new RevokeLease(7)))))
                .isEqualTo(Problem.PERMISSION_DENIED);

        assertThat(request("root", operation("delete", "x", ""))).isNull();
        assertThat(request("ann", own)).isNull();
        assertThat(problem(apply(new OnBehalfOf(new Principal.User("ann"), new RevokeLease(7)))))
                .isNull();
    }

    @Test
    void onlyAdministratorsCompactAndChangeUsers() {
        for (var command : List.of(new Compact(1), new ChangeAuth(new AddRole("mine")))) {
            assertThat(problem(apply(new OnBehalfOf(new Principal.User("ann"), command))))
                    .isEqualTo(Problem.PERMISSION_DENIED);
            assertThat(problem(apply(command))).isEqualTo(Problem.USER_EMPTY);
        }
        assertThat(apply(new OnBehalfOf(Principal.CLUSTER, new ChangeAuth(new AddRole("mine")))))
                .isInstanceOf(AuthResult.class);
    }

    @Test
    void anonymousClientsAreDeniedUntilAuthIsDisabled() {
        var put = operation("put", "b", "");
        assertThat(problem(store.apply(put))).isEqualTo(Problem.USER_EMPTY);

        change(new Disable());

        assertThat(problem(store.apply(put))).isNull();
    }

    @Test
    void permissionsEndWithTheirRoleOrTheirUser() {
        var read = operation("read", "a", "");
        change(new RevokePermission("some", range("a", "c")));
        assertThat(request("ann", read)).isEqualTo(Problem.PERMISSION_DENIED);
        grant(Access.READ_WRITE, "a", "c");
        assertThat(request("ann", read)).isNull();
        change(new RevokeRole("ann", "some"));
        assertThat(request("ann", read)).isEqualTo(Problem.PERMISSION_DENIED);
        change(new GrantRole("ann", "some"));
        change(new DeleteRole("some"));
        assertThat(requireNonNull(store.store.auth().users().get("ann")).roles()).isEmpty();
        change(new GrantRole("ann", "root"));
        assertThat(request("ann", read)).isNull();
        change(new DeleteUser("ann"));
        assertThat(request("ann", read)).isEqualTo(Problem.PERMISSION_DENIED);
    }

    @Test
    void rejectsInvalidChangesWithoutEffect() {
        var before = store.store.auth();

        assertThat(changed("root", new AddUser("", "hash"))).isEqualTo(Problem.USER_EMPTY);
        assertThat(changed("root", new AddUser("ann", "hash"))).isEqualTo(Problem.USER_EXISTS);
        assertThat(changed("root", new DeleteUser("eve"))).isEqualTo(Problem.USER_NOT_FOUND);
        assertThat(changed("root", new ChangePassword("eve", "hash")))
                .isEqualTo(Problem.USER_NOT_FOUND);
        assertThat(changed("root", new GrantRole("ann", "none"))).isEqualTo(Problem.ROLE_NOT_FOUND);
        assertThat(changed("root", new RevokeRole("bob", "some")))
                .isEqualTo(Problem.ROLE_NOT_GRANTED);
        assertThat(changed("root", new AddRole(""))).isEqualTo(Problem.ROLE_EMPTY);
        assertThat(changed("root", new AddRole("some"))).isEqualTo(Problem.ROLE_EXISTS);
        assertThat(changed("root", new DeleteRole("none"))).isEqualTo(Problem.ROLE_NOT_FOUND);
        assertThat(changed("root", new RevokePermission("some", range("a", "b"))))
                .isEqualTo(Problem.PERMISSION_NOT_GRANTED);
        for (var change :
                List.of(
                        new DeleteUser("root"),
                        new RevokeRole("root", "root"),
                        new GrantPermission(
                                "some", new Permission(Access.READ, range("b", "a"))))) {
            assertThat(changed("root", change)).isEqualTo(Problem.INVALID_AUTH_MANAGEMENT);
        }
        assertThat(store.store.auth()).isSameAs(before);
    }

    @Test
    void enablingAuthRequiresRoot() {
        var empty = new LoggedStore();
        var enable = CommandFormat.encode(new ChangeAuth(new Enable(SECRET)));
        assertThat(problem(empty.apply(enable.duplicate()))).isEqualTo(Problem.ROOT_USER_MISSING);
        empty.apply(CommandFormat.encode(new ChangeAuth(new AddUser("root", ""))));

        assertThat(problem(empty.apply(enable.duplicate()))).isEqualTo(Problem.ROOT_ROLE_MISSING);
        assertThat(empty.store.auth().isEnabled()).isFalse();
    }

    @Test
    void aSnapshotHasTheUsers() throws Exception {
        var restored = Snapshots.install(store.store, new KvStore());

        assertThat(restored.stateDigest()).isEqualTo(store.store.stateDigest());
        assertThat(restored.auth().users()).isEqualTo(store.store.auth().users());
        assertThat(restored.auth().roles()).isEqualTo(store.store.auth().roles());
        assertThat(restored.auth().tokenKey()).isEqualTo(SECRET);
        assertThat(restored.auth().isEnabled()).isTrue();
    }

    /// A user can change while a request is queued or a stream is open.
    @Test
    void aPrincipalBecomesInvalidWhenItsCredentialsChange() {
        var changes =
                List.<List<AuthChange>>of(
                        List.of(new AuthChange.ChangePassword("ann", "other")),
                        List.of(new AuthChange.RotateTokenKey(Bytes.of("another secret"))),
                        List.of(
                                new AuthChange.DeleteUser("ann"),
                                new AuthChange.AddUser("ann", "")));
        var lease = 0;
        for (var steps : changes) {
            var user = requireNonNull(store.store.auth().users().get("ann"));
            var ann = new Principal.User("ann", user.passwordRevision());
            assertThat(problem(apply(new OnBehalfOf(ann, new GrantLease(++lease, 1_000)))))
                    .isNull();

            steps.forEach(this::change);

            assertThat(problem(apply(new OnBehalfOf(ann, new GrantLease(++lease, 1_000)))))
                    .isEqualTo(Problem.INVALID_AUTH_TOKEN);
        }
    }

    @Test
    void onlyARotationReplacesTheTokenKey() {
        change(new AuthChange.InitTokenKey(Bytes.of("late")));
        assertThat(store.store.auth().tokenKey()).isEqualTo(SECRET);

        change(new AuthChange.RotateTokenKey(Bytes.of("new")));
        assertThat(store.store.auth().tokenKey()).isEqualTo(Bytes.of("new"));
    }
}
