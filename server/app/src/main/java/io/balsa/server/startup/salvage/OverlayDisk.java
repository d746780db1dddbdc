package io.balsa.server.startup.salvage;

import io.balsa.raft.log.disk.Disk;
import io.balsa.raft.log.disk.DiskFile;
import io.balsa.raft.log.disk.GrowingFile;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A disk that starts with the files of another one, but keeps its changes to itself. A file is
/// copied only when it is appended to. Nothing may be written through [#open], and changes do not
/// survive a crash. Not thread-safe.
final class OverlayDisk implements Disk {
    private static final int COPY_BYTES = 1 << 20;

    private final Disk base;
    private final Disk changes;

    /// For each unchanged file, its name on the base.
    private final Map<String, String> links = new HashMap<>();

    /// @param changes an empty disk
    OverlayDisk(Disk base, Disk changes) throws IOException {
        this.base = base;
        this.changes = changes;
        base.list().forEach(name -> links.put(name, name));
    }

    @Override
    public DiskFile open(String name) throws IOException {
        var original = links.get(name);
        return original == null ? changes.open(name) : base.open(original);
    }

    @Override
    public DiskFile create(String name, long bytes) throws IOException {
        links.remove(name);
        return changes.create(name, bytes);
    }

    @Override
    public GrowingFile grow(String name) throws IOException {
        var original = links.get(name);
        if (original != null) {
            copy(original, name);
            links.remove(name);
        }
        return changes.grow(name);
    }

    private void copy(String original, String name) throws IOException {
        try (var source = base.open(original);
                var target = changes.grow(name)) {
            target.truncate(0);
            var buffer = ByteBuffer.allocate(COPY_BYTES);
            for (var position = 0L; position < source.size(); position += COPY_BYTES) {
                source.read(position, buffer.clear());
                target.append(buffer.flip());
            }
        }
    }

    @Override
    public boolean exists(String name) throws IOException {
        return links.containsKey(name) || changes.exists(name);
    }

    @Override
    public List<String> list() throws IOException {
        return Stream.concat(links.keySet().stream(), changes.list().stream()).sorted().toList();
    }

    @Override
    public void rename(String from, String to) throws IOException {
        var original = links.remove(from);
        if (original == null) {
            changes.rename(from, to);
            links.remove(to);
        } else {
            changes.delete(to);
            links.put(to, original);
        }
    }

    @Override
    public void delete(String name) throws IOException {
        links.remove(name);
        changes.delete(name);
    }
}
