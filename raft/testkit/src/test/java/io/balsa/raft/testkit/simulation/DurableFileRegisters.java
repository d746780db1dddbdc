package io.balsa.raft.testkit.simulation;

import io.balsa.base.Disk;
import io.balsa.raft.Durable;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.StateFiles;
import io.balsa.raft.testkit.history.Register.Result;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/// [FileRegisters] that rewrite a manifest after each command: the applied entry, and the names of
/// the files. A snapshot is the same manifest.
public final class DurableFileRegisters implements StateMachine<Result>, StateFiles.Owner, Durable {
    private static final String MANIFEST = "manifest";
    private static final String DRAFT = "manifest.new";

    private final Disk disk;
    private final FileRegisters registers;
    private EntryId applied = EntryId.NONE;
    private int restores;

    public DurableFileRegisters(Disk disk) throws IOException {
        this.disk = disk;
        registers = new FileRegisters(disk);
        if (disk.exists(MANIFEST)) {
            try (var file = disk.open(MANIFEST)) {
                var bytes = new byte[(int) file.size()];
                file.read(0, ByteBuffer.wrap(bytes));
                read(new ByteArrayInputStream(bytes));
            }
        }
    }

    public long digest() {
        return registers.digest();
    }

    /// How many snapshots it has read since it was opened.
    int restores() {
        return restores;
    }

    @Override
    public Result apply(EntryId id, ByteBuffer command) {
        var result = registers.apply(id, command);
        applied = id;
        try {
            writeManifest();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return result;
    }

    @Override
    public StateView view() {
        var id = applied;
        var names = registers.view();
        return out -> {
            var data = new DataOutputStream(out);
            data.writeLong(id.term());
            data.writeLong(id.index());
            names.writeTo(data);
        };
    }

    @Override
    public void restore(InputStream in) throws IOException {
        restores++;
        read(in);
        writeManifest();
    }

    private void read(InputStream in) throws IOException {
        var data = new DataInputStream(in);
        applied = new EntryId(data.readLong(), data.readLong());
        registers.restore(data);
    }

    private void writeManifest() throws IOException {
        var bytes = new ByteArrayOutputStream();
        view().writeTo(bytes);
        disk.delete(DRAFT);
        try (var file = disk.create(DRAFT, bytes.size())) {
            file.write(0, ByteBuffer.wrap(bytes.toByteArray()));
        }
        disk.rename(DRAFT, MANIFEST);
    }

    @Override
    public EntryId applied() {
        return applied;
    }

    @Override
    public StateFiles files() {
        return registers.files();
    }
}
