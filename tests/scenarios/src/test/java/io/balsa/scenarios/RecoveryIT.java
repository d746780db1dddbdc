package io.balsa.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;

import io.balsa.base.disk.FileDisk;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Damages, wipes and rolls back the directories of real members, and starts them as before.
@Tag("nightly")
class RecoveryIT {
    private static final int KEYS = 60;

    @RegisterExtension private final Cluster cluster = new Cluster();

    private static String value(int key) {
        return "v%03dv".formatted(key).repeat(1_000);
    }

    private void startAndFill(int size) throws Exception {
        cluster.start(
                size,
                member ->
                        member.set("internal.file_bytes", 100_000)
                                .set("snapshot.entries_max", 50)
                                .set("internal.log_retention_entries", 10));
        put(0, KEYS);
        for (var member : cluster.members()) {
            cluster.awaitValue(member, "key" + (KEYS - 1), value(KEYS - 1));
            cluster.await("a snapshot", () -> !files(member, "snapshots", ".snapshot").isEmpty());
        }
    }

    private void put(int from, int to) throws Exception {
        var leader = cluster.awaitLeader();
        for (var key = from; key < to; key++) {
            cluster.put(leader, "key" + key, value(key));
        }
    }

    private void awaitValues(MemberProcess member, int from, int to) throws Exception {
        for (var key = from; key < to; key++) {
            cluster.awaitValue(member, "key" + key, value(key));
        }
    }

    private static List<Path> files(MemberProcess member, String directory, String suffix)
            throws IOException {
        try (var files = Files.list(member.dataDirectory().resolve(directory))) {
            return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
        }
    }

    private static void damage(MemberProcess member, String directory, int key) throws IOException {
        for (var file : files(member, directory, "")) {
            var content = Files.readString(file, ISO_8859_1);
            Files.writeString(
                    file,
                    content.replace(value(key), value(key).replaceFirst("v", "w")),
                    ISO_8859_1);
        }
    }

    private void stopAll() throws InterruptedException {
        for (var member : cluster.running()) {
            member.terminate();
        }
    }

    private String balsa(String... arguments) throws IOException {
        var command = new ArrayList<>(MemberCommand.words());
        command.addAll(List.of(arguments));
        command.add("--endpoints");
        command.add(
                cluster.running().stream().map(MemberProcess::clientAddress).collect(joining(",")));
        return ShellCommand.run(command);
    }

    @Test
    void aClusterThatHasShrunkToOneLosesOnlyTheDamagedValue() throws Exception {
        startAndFill(3);
        var last = cluster.member(1);
        for (var id : List.of(3, 2)) {
            balsa("member", "remove", "" + id, "--force");
            cluster.member(id).kill();
        }
        stopAll();
        damage(last, "revisions", 0);

        last.start();

        awaitValues(last, 1, KEYS);
        assertThatThrownBy(() -> balsa("get", "key0", "--timeout", "20s"))
                .hasMessageContaining("key0");
        cluster.awaitLog(last, "the value of key \"key0\" is lost");
        assertThatThrownBy(() -> balsa("status")).hasMessageContaining("no member can read");
        balsa("snapshot", "save", cluster.directory().resolve("saved.db").toString());
        balsa("put", "key0", value(0));
        awaitValues(last, 0, KEYS);
    }

    @Test
    void membersThatAreAllDamagedRepairEachOther() throws Exception {
        startAndFill(3);
        stopAll();

        for (var member : cluster.members()) {
            damage(member, "revisions", member.id());
            member.start();
        }

        for (var member : cluster.members()) {
            awaitValues(member, 0, KEYS);
            assertThat(member.log()).contains("repaired the revision file");
        }
    }

    /// The third member stays down.
    @Test
    void membersWhoseLogsAndSnapshotsAreDamagedRestoreThemFromEachOther() throws Exception {
        startAndFill(3);
        put(KEYS, KEYS + 5);
        var two = cluster.members().subList(0, 2);
        for (var member : two) {
            awaitValues(member, KEYS, KEYS + 5);
        }
        stopAll();

        for (var member : two) {
            damage(member, "log", KEYS + member.id());
        }
        for (var file : files(two.getFirst(), "snapshots", ".snapshot")) {
            Files.writeString(file, "damaged");
        }
        for (var member : two) {
            member.start();
        }

        for (var member : two) {
            awaitValues(member, 0, KEYS + 5);
            assertThat(member.log()).contains("Restoring that from what is intact");
        }
    }

    @Test
    void aFirstMemberThatWasWipedStopsWhenItsClusterReachesIt() throws Exception {
        startAndFill(1);
        var first = cluster.member(1);
        for (var id : List.of(2, 3)) {
            var added = cluster.add(id).usePeers(List.of(first)).set("cluster.join", true);
            added.start();
            balsa("member", "add", id + "=" + added.peerAddress(), "--promote");
        }
        first.kill();
        FileDisk.deleteDirectory(first.dataDirectory());

        first.start();

        assertThat(first.awaitExit()).isNotZero();
        assertThat(first.log()).contains("this member is superseded");
        assertThat(files(first, "log", ".log")).isNotEmpty();
        awaitValues(cluster.member(2), 0, KEYS);
    }

    /// The former leader may have them in a snapshot, and the others may have purged their log.
    @ParameterizedTest
    @CsvSource({"20, 1", "100, 1", "20, 200"})
    void writesThatAnOlderCopyHasLostAreKeptAndReported(int lost, int later) throws Exception {
        startAndFill(3);
        var copied = cluster.member(2);
        var copy = cluster.directory().resolve("copy");
        cluster.member(3).terminate();
        copied.terminate();
        ShellCommand.run(List.of("cp", "-r", copied.dataDirectory().toString(), copy.toString()));
        copied.start();
        put(KEYS, KEYS + lost);
        stopAll();
        FileDisk.deleteDirectory(copied.dataDirectory());
        Files.move(copy, copied.dataDirectory());
        copied.start();
        cluster.member(3).start();
        put(500, 500 + later);

        cluster.member(1).start();

        assertThat(cluster.member(1).awaitExit()).isNotZero();
        cluster.awaitResponse(cluster.member(3), "/cluster/health", 200, "WRITES_LOST");
    }

    @Test
    void twoOfThreeInitialMembersSayWhyTheyWaitUntilTheThirdComes() throws Exception {
        var all = List.of(cluster.add(1), cluster.add(2), cluster.add(3));
        var addresses = all.stream().map(MemberProcess::peerAddress).collect(joining(","));
        for (var member : all) {
            var command = new ArrayList<>(MemberCommand.words());
            command.addAll(
                    List.of(
                            "serve",
                            "--exit-on-stdin-eof",
                            "--expect=3",
                            "--join=" + addresses,
                            "--name=m" + member.id()));
            command.add("--data-dir=" + member.dataDirectory());
            command.add("--listen-addr=" + member.peerAddress());
            command.add("--http-port=" + member.clientPort());
            member.start(command);
            if (member.id() < 3) {
                cluster.awaitResponse(member, "/health", 503, "lower --expect.*force_new");
            }
        }

        cluster.put(cluster.member(1), "key", "value");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSoleMemberWithAShorterLogStartsOnlyByForce(boolean isDeleted) throws Exception {
        startAndFill(1);
        var member = cluster.member(1);
        stopAll();
        if (isDeleted) {
            FileDisk.deleteDirectory(member.dataDirectory().resolve("log"));
        } else {
            var log = files(member, "log", ".log").getFirst();
            var bytes = Files.readAllBytes(log);
            var start = new String(bytes, ISO_8859_1).indexOf(value(KEYS - 3));
            Arrays.fill(bytes, start, bytes.length, (byte) 0);
            Files.write(log, bytes);
        }

        member.start();

        assertThat(member.awaitExit()).isNotZero();
        assertThat(member.log()).contains("cluster.force_new");
        member.set("cluster.force_new", true).start();
        awaitValues(member, 0, 40);
    }
}
