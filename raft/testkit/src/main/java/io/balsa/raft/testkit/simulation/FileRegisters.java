package io.balsa.raft.testkit.simulation;

import io.balsa.base.Disk;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.StateFiles;
import io.balsa.raft.testkit.history.Register.Action;
import io.balsa.raft.testkit.history.Register.Result;
import io.balsa.raft.testkit.simulation.BlockFiles.Block;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// A minimal state machine with files: a [RegisterMap] whose snapshots are only a list of names.
///
/// Each command becomes a file. Every so often the file is the whole state instead, and those
/// before it become garbage, so that files are both added and deleted as in a real storage engine.
public final class FileRegisters implements RegisterStateMachine<Result>, StateFiles.Owner {
    private static final int BLOCKS_MAX = 32;

    private final BlockFiles files;
    private RegisterMap registers = new RegisterMap();

    /// A state, and the commands after it.
    private final List<Block> blocks = new ArrayList<>();

    public FileRegisters(Disk disk) {
        files = new BlockFiles(disk);
        blocks.add(state(0));
    }

    @Override
    public Result apply(EntryId id, ByteBuffer command) {
        var record = ByteBuffer.allocate(2 * Long.BYTES + command.remaining());
        record.putLong(id.term()).putLong(id.index()).put(command.duplicate());
        var result = registers.apply(id, command);
        if (blocks.size() < BLOCKS_MAX) {
            blocks.add(new Block(id.index(), record.flip()));
        } else {
            blocks.clear();
            blocks.add(state(id.index()));
        }
        return result;
    }

    private Block state(long index) {
        var bytes = new ByteArrayOutputStream();
        try (var view = registers.view()) {
            view.writeTo(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Block(index, ByteBuffer.wrap(bytes.toByteArray()));
    }

    @Override
    public StateView view() {
        var current = List.copyOf(blocks);
        return new StateView() {
            @Override
            public void writeTo(OutputStream out) throws IOException {
                var data = new DataOutputStream(out);
                data.writeInt(current.size());
                for (var block : current) {
                    files.store(block);
                    data.writeUTF(block.name());
                }
            }

            @Override
            public void onStored() {
                files.deleteBefore(current.getFirst().index());
            }
        };
    }

    @Override
    public void restore(InputStream in) throws IOException {
        var data = new DataInputStream(in);
        blocks.clear();
        for (var left = data.readInt(); left > 0; left--) {
            blocks.add(files.load(data.readUTF()));
        }
        registers = new RegisterMap();
        registers.restore(new ByteArrayInputStream(blocks.getFirst().content().array()));
        for (var block : blocks.subList(1, blocks.size())) {
            var record = block.content().duplicate();
            registers.apply(new EntryId(record.getLong(), record.getLong()), record);
        }
    }

    @Override
    public StateFiles files() {
        return files;
    }

    @Override
    public ByteBuffer command(String key, Action action) {
        return registers.command(key, action);
    }

    @Override
    public Result toResult(Action action, Result result) {
        return result;
    }

    @Override
    public Result read(String key) {
        return registers.read(key);
    }

    @Override
    public long digest() {
        return registers.digest();
    }
}
