package io.balsa.scenarios.chaos;

import io.balsa.raft.ExactlyOnce;
import io.balsa.raft.RaftMember;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.Snapshotting;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;

/// A process with a member of a replicated counter, which increments it all the time and prints
/// each result. It uses only the API of release 0.1.0, so that it runs on any build.
///
/// Arguments: its id, the initial members, and its data directory.
final class CountingMember implements StateMachine<Long>, Snapshotting, ExactlyOnce<Long> {
    static final String RESULT = "result ";
    private static final Duration PAUSE = Duration.ofMillis(10);

    private long count;

    public static void main(String[] arguments) throws IOException, InterruptedException {
        var member =
                RaftMember.of(new CountingMember())
                        .id(Long.parseLong(arguments[0]))
                        .initialMembers(arguments[1])
                        .dataDirectory(Path.of(arguments[2]))
                        .snapshotAfter(300, 1 << 20)
                        .retainLog(10, 1 << 20)
                        .start();
        member.closeOnShutdown();
        var id =
                member.await()
                        .recovered(Duration.ofMinutes(1))
                        .thenApply(_ -> member.newRequestId())
                        .join();
        while (!member.termination().isDone()) {
            try {
                var options = RequestOptions.DEFAULT.exactlyOnce(id);
                System.out.println(
                        RESULT + member.propose(ByteBuffer.allocate(1), options).get().result());
                id = member.newRequestId();
                LockSupport.parkNanos(PAUSE.toNanos());
            } catch (ExecutionException retried) {
                System.out.println(retried.getCause());
            }
        }
    }

    @Override
    public Long apply(EntryId id, ByteBuffer command) {
        return ++count;
    }

    @Override
    public StateView view() {
        var frozen = encodeResult(count);
        return out -> out.write(frozen);
    }

    @Override
    public void restore(InputStream in) throws IOException {
        count = decodeResult(in.readAllBytes());
    }

    @Override
    public byte[] encodeResult(Long result) {
        return ByteBuffer.allocate(Long.BYTES).putLong(result).array();
    }

    @Override
    public Long decodeResult(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getLong();
    }
}
