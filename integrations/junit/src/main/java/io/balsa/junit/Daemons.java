package io.balsa.junit;

/// Starts the extension's threads, which never keep a JVM alive.
final class Daemons {
    private Daemons() {}

    static void start(String name, Runnable task) {
        var thread = new Thread(task, "balsa-junit-" + name);
        thread.setDaemon(true);
        thread.start();
    }
}
