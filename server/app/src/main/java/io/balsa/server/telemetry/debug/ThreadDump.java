package io.balsa.server.telemetry.debug;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;

/// The stacks of all platform threads, as `jstack` prints them. It needs no disk.
final class ThreadDump {
    private static final int FRAMES_MAX = 100;

    private ThreadDump() {}

    static String take() {
        var text = new StringBuilder();
        var threads = ManagementFactory.getThreadMXBean();
        for (var thread : threads.dumpAllThreads(true, false, FRAMES_MAX)) {
            text.append(
                    "\"%s\" #%d cpu=%dms\n   java.lang.Thread.State: %s\n"
                            .formatted(
                                    thread.getThreadName(),
                                    thread.getThreadId(),
                                    threads.getThreadCpuTime(thread.getThreadId()) / 1_000_000,
                                    state(thread)));
            var frames = thread.getStackTrace();
            for (var depth = 0; depth < frames.length; depth++) {
                text.append("\tat ").append(frames[depth]).append('\n');
                for (var monitor : thread.getLockedMonitors()) {
                    if (monitor.getLockedStackDepth() == depth) {
                        text.append("\t- locked ").append(monitor).append('\n');
                    }
                }
            }
            text.append('\n');
        }
        return text.toString();
    }

    private static String state(ThreadInfo thread) {
        var owner = thread.getLockOwnerName();
        return thread.getThreadState()
                + (thread.getLockName() == null ? "" : " on " + thread.getLockName())
                + (owner == null ? "" : " owned by \"" + owner + "\"");
    }
}
