package io.balsa.release;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.ExactlyOnce;
import io.balsa.raft.RaftHost;
import io.balsa.raft.RaftMember;
import io.balsa.raft.RaftNode;
import io.balsa.raft.RequestId;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.Snapshotting;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.network.FreePorts;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/// This build finds the same state in the directories that the Raft library of every release has
/// written, as a host and as a single member.
class LibraryDataIT {
    private static final GroupId ONLY_LOG = new GroupId(1);
    private static final GroupId WITH_SNAPSHOT = new GroupId(2);
    private static final GroupId DELETED = new GroupId(3);
    private static final RequestId FIRST = new RequestId(new UUID(1, 2), 1, 1);
    private static final RequestOptions NO_HURRY =
            RequestOptions.DEFAULT.withTimeout(Duration.ofMinutes(1));

    @TempDir private Path directory;

    /// Appends each command, and returns all so far.
    private static final class Text implements ExactlyOnce<String>, Snapshotting {
        private String text = "";

        @Override
        public String apply(EntryId id, ByteBuffer command) {
            text += UTF_8.decode(command);
            return text;
        }

        @Override
        public byte[] encodeResult(String result) {
            return result.getBytes(UTF_8);
        }

        @Override
        public String decodeResult(byte[] bytes) {
            return new String(bytes, UTF_8);
        }

        @Override
        public StateView view() {
            var bytes = text.getBytes(UTF_8);
            return out -> out.write(bytes);
        }

        @Override
        public void restore(InputStream in) throws IOException {
            text = new String(in.readAllBytes(), UTF_8);
        }
    }

    static List<Release> releases() throws IOException {
        return Release.all();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void opensTheDirectoryOfAHost(Release release) throws IOException {
        new Fixture(release, "host").unpack(directory);

        try (var host = openHost(directory)) {
            assertThat(host.groups()).containsExactly(ONLY_LOG, WITH_SNAPSHOT);
            assertHasAll(host.node(ONLY_LOG).orElseThrow());
            assertHasAll(host.node(WITH_SNAPSHOT).orElseThrow());
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void opensTheDirectoryOfAMember(Release release) throws IOException {
        new Fixture(release, "member").unpack(directory);

        try (var member = openMember(directory)) {
            assertHasAll(member);
        }
    }

    private static void assertHasAll(RaftNode<String> node) {
        assertThat(append(node, "b", NO_HURRY.exactlyOnce(FIRST.next())))
                .as("a retry")
                .isEqualTo("ab");
        assertThat(append(node, "d", NO_HURRY)).isEqualTo("abcd");
    }

    @BeforeAll
    static void record(@TempDir Path ofHost, @TempDir Path ofMember) throws IOException {
        var release = Release.toRecord();
        if (release.isPresent()) {
            try (var host = openHost(ofHost);
                    var member = openMember(ofMember)) {
                for (var group : List.of(ONLY_LOG, WITH_SNAPSHOT, DELETED)) {
                    write(
                            host.create(group, Set.of(MemberId.of(1))).join(),
                            !group.equals(ONLY_LOG));
                }
                host.delete(DELETED).join();
                write(member, true);
            }
            new Fixture(release.get(), "host").pack(ofHost);
            new Fixture(release.get(), "member").pack(ofMember);
        }
    }

    private static void write(RaftNode<String> node, boolean takesSnapshot) {
        append(node, "a", NO_HURRY.exactlyOnce(FIRST));
        append(node, "b", NO_HURRY.exactlyOnce(FIRST.next()));
        if (takesSnapshot) {
            node.trigger().snapshot().join();
        }
        append(node, "c", NO_HURRY);
    }

    private static String append(RaftNode<String> node, String text, RequestOptions options) {
        return node.propose(UTF_8.encode(text), options).join().result();
    }

    private static RaftHost<String> openHost(Path directory) throws IOException {
        return RaftHost.<String>of(_ -> new Text())
                .id(1)
                .dataDirectory(directory)
                .hosts(FreePorts.members(1))
                .logBytesMax(16 << 20)
                .open();
    }

    private static RaftMember<String> openMember(Path directory) throws IOException {
        return RaftMember.of(new Text())
                .id(1)
                .dataDirectory(directory)
                .initialMembers(FreePorts.members(1))
                .start();
    }
}
