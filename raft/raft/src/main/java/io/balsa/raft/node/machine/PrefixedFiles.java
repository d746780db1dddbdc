package io.balsa.raft.node.machine;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.StateFiles;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;

/// The files of a state machine whose wrapper writes content of its own at the start of each
/// snapshot.
public record PrefixedFiles(StateFiles files, Prefix prefix) implements StateFiles {
    /// The wrapper's content.
    public interface Prefix {
        /// Returns the rest of the snapshot.
        InputStream skip(InputStream snapshot) throws IOException;
    }

    @Override
    public Outgoing open(EntryId last, InputStream snapshot) throws IOException {
        return files.open(last, prefix.skip(snapshot));
    }

    @Override
    public void read(String file, long position, ByteBuffer target) throws IOException {
        files.read(file, position, target);
    }

    @Override
    public Incoming receive(List<File> offered) throws IOException {
        return files.receive(offered);
    }
}
