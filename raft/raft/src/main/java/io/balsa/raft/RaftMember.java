package io.balsa.raft;

import io.balsa.base.thread.Callbacks;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// The only member on its host: a [RaftNode] with its own data directory, port and threads.
///
///     var member =
///             RaftMember.of(new Counter())
///                     .id(1)
///                     .initialMembers("1=127.0.0.1:7001,2=127.0.0.1:7002,3=127.0.0.1:7003")
///                     .dataDirectory(Path.of("data/1"))
///                     .start();
///     member.propose(command).join();
///
/// For several groups in one process, use a [RaftHost].
///
/// @param <R> the result type of a command
public interface RaftMember<R> extends RaftNode<R>, AutoCloseable {
    /// Configures a member that replicates `machine`.
    static <R> RaftMemberBuilder<R> of(StateMachine<R> machine) {
        return new RaftMemberBuilder<>(machine);
    }

    /// Stops the member like [#close], but first transfers leadership if it is the leader, so that
    /// the group does not have to wait for an election. Also waits for a transfer that is already
    /// in progress. Completes when the member has stopped.
    ///
    /// @param timeout how long to wait for the transfer before stopping anyway
    CompletableFuture<Void> shutdown(Duration timeout);

    /// Registers a JVM shutdown hook that closes the member, for example on SIGTERM. A leader first
    /// transfers leadership, waiting at most 5 s.
    default void closeOnShutdown() {
        Runnable hook = () -> Callbacks.await(shutdown(Duration.ofSeconds(5)), Long.MAX_VALUE);
        Runtime.getRuntime().addShutdownHook(new Thread(hook, "member-end"));
    }

    /// Stops the member and closes its resources. Pending requests fail with
    /// [RaftException.Stopped].
    ///
    /// Blocks until that is done, but waits at most 5 s for application code that has not returned.
    /// Called by the state machine, a query or a callback on its threads, it returns at once.
    @Override
    void close();
}
