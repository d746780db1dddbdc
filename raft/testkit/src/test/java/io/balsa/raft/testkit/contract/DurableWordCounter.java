package io.balsa.raft.testkit.contract;

import io.balsa.base.Disk;
import io.balsa.raft.Durable;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.TreeMap;

/// Counts words on its own disk: one file, which each command replaces.
class DurableWordCounter extends WordCounter implements Durable {
    private static final String NAME = "tally";
    private static final String UNFINISHED = "tally.new";

    private final Disk disk;
    private EntryId applied = EntryId.NONE;

    DurableWordCounter(Disk disk) throws IOException {
        this.disk = disk;
        disk.delete(UNFINISHED);
        if (disk.exists(NAME)) {
            load();
        }
    }

    private void load() throws IOException {
        try (var file = disk.open(NAME)) {
            var bytes = ByteBuffer.allocate((int) file.size());
            file.read(0, bytes);
            read(new ByteArrayInputStream(bytes.array()));
        }
    }

    @Override
    public Long apply(EntryId id, ByteBuffer command) {
        var result = super.apply(id, command);
        note(id);
        return result;
    }

    /// Writes the counts and `id` to the disk in one step.
    final void note(EntryId id) {
        applied = id;
        try {
            save();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void save() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var view = view()) {
            view.writeTo(bytes);
        }
        disk.delete(UNFINISHED);
        try (var file = disk.create(UNFINISHED, bytes.size())) {
            file.write(0, ByteBuffer.wrap(bytes.toByteArray()));
        }
        disk.rename(UNFINISHED, NAME);
    }

    @Override
    public EntryId applied() {
        return applied;
    }

    @Override
    public StateView view() {
        var last = applied;
        var copy = viewOf(new TreeMap<>(counts));
        return out -> {
            var data = new DataOutputStream(out);
            data.writeLong(last.term());
            data.writeLong(last.index());
            data.flush();
            copy.writeTo(out);
        };
    }

    @Override
    public void restore(InputStream in) throws IOException {
        read(in);
        save();
    }

    private void read(InputStream in) throws IOException {
        var data = new DataInputStream(in);
        applied = new EntryId(data.readLong(), data.readLong());
        super.restore(in);
    }
}
