package io.balsa.raft.node.digest;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;

class EntriesDigestTest {
    private static long digest(long term, String... commands) {
        var digest = new EntriesDigest();
        for (var i = 0; i < commands.length; i++) {
            var id = new EntryId(term, i + 1);
            digest.add(new Entry(id, Entry.Kind.COMMAND, UTF_8.encode(commands[i])));
        }
        return digest.value();
    }

    @Test
    void distinguishesDifferentEntries() {
        assertThat(digest(1, "a", "b")).isEqualTo(digest(1, "a", "b"));
        assertThat(
                        new long[] {
                            digest(1, "a", "b"),
                            digest(1, "b", "a"),
                            digest(1, "ab", ""),
                            digest(1, "", "ab"),
                            digest(1, "a"),
                            digest(1, "a", "b", ""),
                            digest(2, "a", "b")
                        })
                .doesNotHaveDuplicates();
    }

    @Test
    void restartsAfterEachSpan() {
        var whole = new EntriesDigest();
        var late = new EntriesDigest();
        late.beginAt(900);
        for (var index = 1L; index <= 1_030; index++) {
            var entry =
                    new Entry(new EntryId(1, index), Entry.Kind.COMMAND, ByteBuffer.allocate(9));
            whole.add(entry);
            if (index >= 900) {
                late.add(entry);
            }
            assertThat(late.firstIndex() == whole.firstIndex()).isEqualTo(index > 1_024);
        }

        assertThat(whole.firstIndex()).isEqualTo(1_025);
        assertThat(late.value()).isEqualTo(whole.value());
    }
}
