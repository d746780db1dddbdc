package io.balsa.server.kernel.runtime;

import io.balsa.base.Lane;
import io.balsa.server.kernel.runtime.memory.Ledger;

import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/// The clocks, threads and randomness of one member's services. In production these are the
/// process's own; in the simulator they are derived from a seed. No service starts a thread, reads
/// a clock or blocks in any other way. Thread-safe.
public interface ServiceRuntime {
    /// The monotonic clock and the timers.
    Scheduler scheduler();

    /// The time of day, for token expiry and backup names. It may jump in both directions.
    InstantSource wallClock();

    /// A source of lease ids, salts and keys. In production it is cryptographically secure.
    RandomGenerator random();

    /// Creates a serial executor with a thread of its own. Its times are those of [#scheduler].
    ///
    /// @param name the name of its thread
    Lane lane(String name, Runnable task);

    /// Runs each task on a lightweight thread of its own, which may do disk I/O and call [#await].
    Executor background();

    /// Creates a thread pool for CPU-bound tasks, which may call [#await]. It discards tasks once
    /// the member has stopped.
    ///
    /// @param name the prefix of its threads' names
    Executor pool(String name, int threads);

    /// Blocks until the future completes, like [CompletableFuture#join]. Only tasks of
    /// [#background] and of a [#pool] may call it, and not while they hold a monitor.
    <T> T await(CompletableFuture<T> future);

    /// The memory that clients may make the member hold.
    Ledger memory();

    /// The CPUs of the machine.
    Cpus cpus();

    /// What admission control needs to know about the CPUs.
    interface Cpus {
        /// How many this process may use.
        int count();

        /// Whether they are nearly saturated, by any process. May read an operating system file, so
        /// do not call it on an event loop.
        boolean areBusy();

        /// The bytes that the current thread has allocated so far, which cost CPU time in a later
        /// garbage collection.
        long allocatedBytes();
    }
}
