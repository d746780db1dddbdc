package io.balsa.raft.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.Durable;
import io.balsa.raft.Snapshotting;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Remembers every command on its own disk, which survives the member.
public class DurableStateMachine implements StateMachine<Integer>, Snapshotting, Durable {
    private final List<String> words = new ArrayList<>();
    private EntryId applied = EntryId.NONE;
    private int restores;

    /// A state machine that has applied `count` commands, the last of which is `last`.
    public static DurableStateMachine upTo(EntryId last, int count) {
        var ledger = new DurableStateMachine();
        for (var index = last.index() - count + 1; index <= last.index(); index++) {
            ledger.words.add("word-" + index);
        }
        ledger.applied = last;
        return ledger;
    }

    public List<String> words() {
        return words;
    }

    /// A copy that may run ahead of the log.
    DurableStateMachine runningAhead() {
        DurableStateMachine copy = new Ahead();
        copy.words.addAll(words);
        copy.applied = applied;
        return copy;
    }

    private static final class Ahead extends DurableStateMachine implements RunningAhead {}

    int restores() {
        return restores;
    }

    @Override
    public Integer apply(EntryId id, ByteBuffer command) {
        words.add(UTF_8.decode(command).toString());
        applied = id;
        return words.size();
    }

    @Override
    public EntryId applied() {
        return applied;
    }

    @Override
    public StateView view() {
        var copy = List.copyOf(words);
        var last = applied;
        return out -> {
            var data = new DataOutputStream(out);
            data.writeLong(last.term());
            data.writeLong(last.index());
            data.writeInt(copy.size());
            for (var word : copy) {
                data.writeUTF(word);
            }
            data.flush();
        };
    }

    @Override
    public void restore(InputStream in) throws IOException {
        var data = new DataInputStream(in);
        applied = new EntryId(data.readLong(), data.readLong());
        words.clear();
        for (var left = data.readInt(); left > 0; left--) {
            words.add(data.readUTF());
        }
        restores++;
    }
}
