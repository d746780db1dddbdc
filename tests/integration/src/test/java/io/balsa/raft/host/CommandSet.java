package io.balsa.raft.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.StateMachine;
import io.balsa.raft.model.EntryId;

import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/// Remembers every command once.
final class CommandSet implements StateMachine<Integer> {
    private final SequencedSet<String> words = new LinkedHashSet<>();

    @Override
    public Integer apply(EntryId id, ByteBuffer command) {
        words.add(UTF_8.decode(command).toString());
        return words.size();
    }

    /// Only to be called in a read.
    List<String> words() {
        return List.copyOf(words);
    }
}
