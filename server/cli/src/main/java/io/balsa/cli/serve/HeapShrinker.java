package io.balsa.cli.serve;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.sun.management.HotSpotDiagnosticMXBean;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.concurrent.locks.LockSupport;

/// Keeps the heap in proportion to the data.
///
/// G1 resizes the heap at the end of marking, when it is full of garbage that the next collections
/// remove. So it grows with every cycle, up to its limit, although the data does not. A cycle that
/// starts while the heap is mostly empty shrinks it again.
final class HeapShrinker {
    private static final long PERIOD_NANOS = SECONDS.toNanos(1);
    private static final int EXCESS_FACTOR = 3;

    private HeapShrinker() {}

    /// Runs until the process exits. Does nothing unless G1 collects concurrently on request.
    static void start() {
        Runnable findPool =
                () ->
                        ManagementFactory.getMemoryPoolMXBeans().stream()
                                .filter(pool -> pool.getName().equals("G1 Old Gen"))
                                .filter(_ -> collectsConcurrently())
                                .forEach(HeapShrinker::watch);
        Thread.ofPlatform().daemon().name("heap-shrinker").start(findPool);
    }

    private static boolean collectsConcurrently() {
        var vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        return Boolean.parseBoolean(vm.getVMOption("ExplicitGCInvokesConcurrent").getValue());
    }

    /// Tries once after each growth, because options such as `-Xms` may forbid a smaller heap.
    private static void watch(MemoryPoolMXBean old) {
        var heap = Runtime.getRuntime();
        var settledBytes = heap.totalMemory();
        while (true) {
            LockSupport.parkNanos(PERIOD_NANOS);
            settledBytes = Math.min(settledBytes, heap.totalMemory());
            var usedBytes = old.getUsage().getUsed();
            if (heap.totalMemory() > Math.max(settledBytes, EXCESS_FACTOR * usedBytes)) {
                System.gc();
                settledBytes = heap.totalMemory();
            }
        }
    }
}
