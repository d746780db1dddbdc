package io.balsa.kv.store.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.LoggedStore;
import io.balsa.kv.store.auth.AuthChange;
import io.balsa.kv.store.auth.Principal;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.command.Command.ChangeAuth;
import io.balsa.kv.store.command.Command.Execute;
import io.balsa.kv.store.command.Command.OnBehalfOf;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.PutResult;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.SessionSerial;
import io.balsa.kv.store.model.SessionSerial.SessionLimits;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;

class SessionEvictionTest {
    private static final Put PUT = new Put(Bytes.of("k"), Bytes.of("v"), false);
    private static final Operation LARGE =
            new Operation.Txn(
                    List.of(),
                    Collections.nCopies(
                            40, new Operation.DeleteRange(KeyRange.of(Bytes.of("none")), false)),
                    List.of());
    private static final Operation NOTHING = new Operation.Txn(List.of(), List.of(), List.of());
    private static final AuthChange ENABLE = new AuthChange.Enable(Bytes.of("k".repeat(32)));

    private LoggedStore store = new LoggedStore(new SessionLimits(4, 100, 2_000));

    @Test
    void usersWhoChooseTheSameNameHaveSeparateSessions() {
        enableFor("alice", "bob");

        assertThat(apply(opening("alice", "s", PUT))).isNotEqualTo(apply(opening("bob", "s", PUT)));
    }

    @Test
    void oneUsersLargeOutcomesAndManySessionsEvictNothingOfAnother() {
        enableFor("alice", "mallory");
        var write = opening("alice", "s", PUT);
        var first = apply(write);

        for (var i = 0; i < 100; i++) {
            apply(opening("mallory", "s" + i, LARGE));
        }

        assertThat(apply(write)).isEqualTo(first);
        assertThat(apply(opening("alice", "new", PUT))).isInstanceOf(PutResult.class);
    }

    @Test
    void aWriteThatOpensAnEvictedSessionIsRejectedEvenAfterItsTombstoneIsGone() {
        var write = opening("", "s", PUT);
        apply(write);

        for (var i = 0; i < 4; i++) {
            apply(opening("", "a" + i, PUT));
        }
        assertRejected(write, Problem.SESSION_UNKNOWN);

        for (var i = 0; i < 4; i++) {
            apply(opening("", "b" + i, PUT));
        }
        assertRejected(write, Problem.SESSION_NEEDS_REVISION);
        var proven = new SessionSerial(Bytes.of("new"), 0, true, 0, store.store.revision());
        assertThat(apply(command("", PUT, proven))).isInstanceOf(PutResult.class);
    }

    @Test
    void aLateCopyOfTheOpeningDoesNotLetAWriteBeAppliedAgain() {
        var write = openAndWrite("s");
        for (var i = 0; i < 10; i++) {
            openAndWrite("other" + i);
        }

        apply(opening("", "s", NOTHING));

        assertRejected(write, Problem.SESSION_UNKNOWN);
    }

    @Test
    void newSessionsKeepWorkingHoweverManyWereEvicted() {
        for (var i = 0; i < 1_000; i++) {
            openAndWrite("s" + i);
        }

        assertThat(apply(opening("", "without a revision", PUT))).isInstanceOf(PutResult.class);
    }

    @Test
    void aNewUserOfTheSameNameDoesNotGetTheResponsesOfADeletedOne() {
        enableFor("alice");
        var first = apply(opening("alice", "s", PUT));

        change(new AuthChange.DeleteUser("alice"));
        add("alice");

        assertThat(apply(opening("alice", "s", PUT)))
                .isInstanceOf(PutResult.class)
                .isNotEqualTo(first);
    }

    /// Tries every sequence of six steps: a copy of the opening, of the write, of the write with a
    /// login that may be older than the disabling, or a change.
    @ParameterizedTest
    @CsvSource({"false, 0", "false, 1", "true, 0", "true, 1"})
    void aWriteIsAppliedOnceWhileAuthenticationIsEnabledAndDisabled(boolean opens, long seen) {
        var write = new SessionSerial(Bytes.of("s"), 1, opens, 0, seen);
        for (var number = 0; number < 4_096; number++) {
            var steps = Integer.toString(4_096 + number, 4).substring(1);
            store = new LoggedStore();
            add("root");
            var user = "";
            for (var i = 0; i < steps.length(); i++) {
                switch (steps.charAt(i)) {
                    case '0' -> apply(opening(user, "s", NOTHING));
                    case '1' -> apply(command(user, PUT, write));
                    case '2' -> apply(command("root", PUT, write));
                    default -> {
                        change(user.isEmpty() ? ENABLE : new AuthChange.Disable());
                        user = user.isEmpty() ? "root" : "";
                    }
                }
            }
            assertThat(store.store.revision()).as("after %s", steps).isLessThanOrEqualTo(2);
            assertThat(apply(opening(user, "new", PUT))).isInstanceOf(PutResult.class);
        }
    }

    @Test
    void noWriteIsAppliedTwiceUnderRandomRetries() {
        enableFor("u0", "u1", "u2");
        var random = new SplittableRandom(1);
        var sent = new ArrayList<Command>();
        var applied = new HashSet<Command>();
        for (var i = 0; i < 5_000; i++) {
            var name = Bytes.of("s" + random.nextInt(i / 10, i / 10 + 5));
            var seen = random.nextBoolean() ? 0 : store.store.revision();
            var serial = new SessionSerial(name, i, random.nextBoolean(), 0, seen);
            sent.add(command("u" + random.nextInt(3), i % 4 == 0 ? NOTHING : PUT, serial));
            for (var command : List.of(sent.getLast(), sent.get(random.nextInt(sent.size())))) {
                var before = store.store.revision();
                apply(command);
                assertThat(store.store.revision() == before || applied.add(command)).isTrue();
            }
        }
        assertThat(applied).hasSizeGreaterThan(500);
    }

    private void enableFor(String... users) {
        add("root");
        change(ENABLE);
        List.of(users).forEach(this::add);
    }

    private void add(String user) {
        change(new AuthChange.AddUser(user, ""));
        change(new AuthChange.GrantRole(user, "root"));
    }

    private void change(AuthChange change) {
        assertThat(apply(new OnBehalfOf(new Principal.User("root"), new ChangeAuth(change))))
                .isNotInstanceOf(Rejected.class);
    }

    /// Does what the Java client does, and returns the write.
    private Command openAndWrite(String session) {
        var seen = apply(opening("", session, NOTHING)).revision();
        var write = command("", PUT, new SessionSerial(Bytes.of(session), 1, false, 1, seen));
        assertThat(apply(write)).isInstanceOf(PutResult.class);
        return write;
    }

    private void assertRejected(Command command, Problem problem) {
        var revision = store.store.revision();
        assertThat(apply(command)).isEqualTo(new Rejected(revision, problem));
    }

    private KvResult apply(Command command) {
        return store.apply(CommandFormat.encode(command));
    }

    private static Command opening(String user, String session, Operation operation) {
        return command(user, operation, new SessionSerial(Bytes.of(session), 0, true, 0));
    }

    private static Command command(String user, Operation operation, SessionSerial serial) {
        var execute = new Execute(operation, serial, WorkLimits.DEFAULT);
        return user.isEmpty() ? execute : new OnBehalfOf(new Principal.User(user), execute);
    }
}
