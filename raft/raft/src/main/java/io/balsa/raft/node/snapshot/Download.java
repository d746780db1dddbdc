package io.balsa.raft.node.snapshot;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage.BlockRequest;
import io.balsa.raft.spi.StateFiles;
import io.balsa.raft.spi.StateFiles.File;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BiFunction;

/// Fetches what a target lacks of some files: a window of blocks at a time, which it writes in
/// order. It stores nothing itself, so after a crash the target says where to resume. Not
/// thread-safe.
///
/// A request to the first member is repeated until that responds. A block that it cannot read is
/// requested from each of the others.
final class Download implements AutoCloseable {
    private final Iterator<File> files;
    private final StateFiles.Incoming target;
    private final List<MemberId> members;
    private final Source source;
    private final Deque<Read> window = new ArrayDeque<>();

    /// The next block to request.
    private File file = new File("", 0);

    private long position;
    private long receivedBytes;

    /// @param blockBytes the size of a request
    /// @param blocksMax how many may be in flight
    record Source(
            BiFunction<MemberId, BlockRequest, CompletableFuture<ByteBuffer>> reader,
            int blockBytes,
            int blocksMax) {}

    private final class Read {
        final File of = file;
        final BlockRequest request;
        int member;
        CompletableFuture<ByteBuffer> content;

        Read(BlockRequest request) {
            this.request = request;
            content = source.reader.apply(members.getFirst(), request);
        }

        boolean hasArrived() {
            return content.state() == Future.State.SUCCESS
                    && content.resultNow().remaining() == request.length();
        }

        void retryIfFailed() throws IOException {
            if (!content.isDone() || hasArrived()) {
                return;
            }
            var isLost =
                    content.isCompletedExceptionally()
                            && content.exceptionNow() instanceof BlockReads.NoResponseException;
            member = isLost && member == 0 ? 0 : member + 1;
            if (member == members.size()) {
                throw new IOException("no member can read " + of.name());
            }
            content = source.reader.apply(members.get(member), request);
        }
    }

    Download(List<File> files, StateFiles.Incoming target, List<MemberId> members, Source source) {
        this.files = files.iterator();
        this.target = target;
        this.members = members;
        this.source = source;
    }

    /// Writes the blocks that have arrived, and requests the next ones. Call it whenever a read has
    /// completed, until it returns true: the target is then finished.
    boolean advance() throws IOException {
        while (!window.isEmpty() && window.getFirst().hasArrived()) {
            var read = window.removeFirst();
            target.write(read.of, read.content.resultNow());
            receivedBytes += read.request.length();
        }
        for (var read : window) {
            read.retryIfFailed();
        }
        while (window.size() < source.blocksMax && findLacking()) {
            var length = (int) Math.min(source.blockBytes, file.bytes() - position);
            window.add(new Read(new BlockRequest(file.name(), position, length, true)));
            position += length;
        }
        if (window.isEmpty()) {
            target.finish();
        }
        return window.isEmpty();
    }

    private boolean findLacking() throws IOException {
        while (position >= file.bytes() && files.hasNext()) {
            file = files.next();
            position = target.received(file);
            receivedBytes += position;
        }
        return position < file.bytes();
    }

    /// Including what the target is known to have had before.
    long receivedBytes() {
        return receivedBytes;
    }

    @Override
    public void close() {
        target.close();
    }
}
