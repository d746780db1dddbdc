package io.balsa.raft.callbacks;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/// What one callback does the first time that it is called.
final class Fault {
    enum Kind {
        THROWS_CHECKED,
        THROWS_UNCHECKED,
        THROWS_ERROR,
        BLOCKS,
        NEVER_RETURNS,
        INTERRUPTS,
        CALLS_BACK_IN,
        CLOSES_THE_HOST;

        boolean isThrown() {
            return name().startsWith("THROWS");
        }
    }

    final String callback;
    final Kind kind;
    final Throwable thrown;
    final CompletableFuture<Void> began = new CompletableFuture<>();
    final CompletableFuture<Void> ended = new CompletableFuture<>();
    final CompletableFuture<Void> unblocked = new CompletableFuture<>();

    volatile Runnable callBackIn = () -> {};
    volatile Runnable closeHost = () -> {};

    private final AtomicBoolean isArmed = new AtomicBoolean(true);

    /// @param callback as in the documentation: `Type#method`
    Fault(String callback, Kind kind) {
        this.callback = callback;
        this.kind = kind;
        thrown =
                switch (kind) {
                    case THROWS_ERROR -> new LinkageError(callback);
                    case THROWS_UNCHECKED -> new IllegalStateException(callback);
                    default -> new Exception(callback);
                };
    }

    static Fault none() {
        return new Fault("", Kind.INTERRUPTS);
    }

    /// Every callback calls this with its name.
    void in(String name) {
        if (!name.equals(callback) || !isArmed.getAndSet(false)) {
            return;
        }
        began.complete(null);
        switch (kind) {
            case THROWS_CHECKED, THROWS_UNCHECKED, THROWS_ERROR ->
                    Fault.<RuntimeException>throwUndeclared(thrown);
            case BLOCKS, NEVER_RETURNS -> unblocked.join();
            case INTERRUPTS -> Thread.currentThread().interrupt();
            case CALLS_BACK_IN -> callBackIn.run();
            case CLOSES_THE_HOST -> closeHost.run();
        }
        ended.complete(null);
    }

    <T> T in(String name, T result) {
        in(name);
        return result;
    }

    /// As Kotlin does.
    @SuppressWarnings("unchecked")
    private static <T extends Throwable> void throwUndeclared(Throwable thrown) throws T {
        throw (T) thrown;
    }
}
