package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.Consistency;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.spi.Entry;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.ReadOnlyBufferException;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/// Checks that an application may modify its buffers after a call without affecting the member.
class BufferOwnershipTest {
    private static final int MANY = 2_000;

    @Test
    void appliesTheProposedBytesAlthoughTheBufferIsReused() {
        try (var group = LocalGroup.of(3)) {
            var leader = group.leader();
            var follower = group.follower();
            var buffer = ByteBuffer.allocate(8);
            var responses = new TreeMap<String, CompletableFuture<?>>();
            for (var number = 0; number < MANY; number++) {
                var text = fill(buffer, "a%05d".formatted(number));
                responses.put(text, leader.propose(buffer));
                text = fill(buffer, "b%05d".formatted(number));
                responses.put(text, follower.proposeAll(List.of(buffer)).getFirst());
                text = fill(buffer, "c%05d".formatted(number));
                responses.put(text, new CompletableFuture<>());
                assertThat(leader.submit(buffer)).isTrue();
                buffer.getLong();
            }
            // Nothing reports the end of a submitted command but that of a later one.
            responses.put(fill(buffer, "last"), leader.propose(buffer));
            // On a busy machine the leader may change, and then some commands are not applied at
            // all.
            responses.forEach((text, response) -> {
                if (!text.startsWith("c")) {
                    response.handle((_, _) -> true).join();
                }
            });
            leader.await().recovered(LocalGroup.LONG).join();
            var first = applied(group, 1);

            assertThat(first).hasSizeGreaterThan(MANY).doesNotHaveDuplicates();
            assertThat(responses.keySet().containsAll(first)).isTrue();
            assertThat(applied(group, 2)).isEqualTo(first);
            assertThat(applied(group, 3)).isEqualTo(first);
        }
    }

    /// What a member has applied, as soon as everything is applied.
    private static List<String> applied(LocalGroup group, int id) {
        var node = group.node(id);
        node.await().recovered(LocalGroup.LONG).join();
        var applied = group.applied(id);
        return node.read(Consistency.LINEARIZABLE, () -> List.copyOf(applied)).join();
    }

    private static String fill(ByteBuffer buffer, String text) {
        var padded = "%-8s".formatted(text);
        buffer.clear().put(padded.getBytes(UTF_8)).flip();
        return padded;
    }

    @Test
    void appliesAnUncopiedCommandWhoseCallerKeepsReadingTheBuffer() {
        try (var group = LocalGroup.of(3)) {
            var command = UTF_8.encode("uncopied");
            var response = group.leader().propose(command, RequestOptions.DEFAULT.uncopied());
            command.position(command.limit());

            response.join();
            assertThat(group.applied(1)).containsExactly("uncopied");
        }
    }

    @Test
    void anEntryCannotBeModifiedThroughItsPayload() {
        var given = UTF_8.encode("abc");
        var entry = new Entry(new EntryId(1, 1), Entry.Kind.COMMAND, given);
        given.get();
        entry.payload().get();

        assertThat(entry.payload()).isEqualTo(UTF_8.encode("abc"));
        assertThatThrownBy(() -> entry.payload().put(0, (byte) 'x'))
                .isInstanceOf(ReadOnlyBufferException.class);
    }

    @Test
    void aMessageCannotBeModifiedThroughItsCommands() {
        var message = new PeerMessage.Proposal(1, 1, List.of(UTF_8.encode("abc")));
        message.commands().getFirst().get();

        assertThat(message.commands()).containsExactly(UTF_8.encode("abc"));
        assertThat(message.commands()).allMatch(ByteBuffer::isReadOnly);
    }

    @Test
    void theStateCannotBeModifiedThroughAResult() {
        var held = ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN).putLong(7).flip();
        var array = new byte[] {1};
        try (var group = LocalGroup.of(1)) {
            var node = group.leader();
            var buffer = node.read(Consistency.LINEARIZABLE, () -> held).join();
            var bytes = node.read(Consistency.LOCAL, () -> array).join();

            assertThat(buffer.isReadOnly()).isTrue();
            assertThat(buffer.getLong()).isEqualTo(7);
            bytes[0] = 2;
            assertThat(held.remaining()).isEqualTo(8);
            assertThat(array).containsExactly(1);
        }
    }
}
