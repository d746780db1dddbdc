package io.balsa.client.call;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// The future of a resource, for a caller who may give up: by cancelling it, or by completing it,
/// as a timeout does. A resource that arrives after that is closed, because a lock that no one
/// knows of would be renewed forever.
///
/// It is a subclass so that the attempt ends before the caller's callbacks run, which may block,
/// for example to try again.
public final class ResourceFuture<T> extends CompletableFuture<T> {
    private final Runnable abandon;
    private volatile boolean isAbandoned;

    private ResourceFuture(Runnable abandon) {
        this.abandon = abandon;
    }

    /// For an attempt that ends soon by itself.
    public static <T> CompletableFuture<T> of(CompletableFuture<T> resource, Consumer<T> close) {
        return of(resource, close, () -> {});
    }

    /// Offers a resource whose attempt can be abandoned.
    ///
    /// @param abandon ends the attempt, and does nothing if that has ended
    public static <T> CompletableFuture<T> of(
            CompletableFuture<T> resource, Consumer<T> close, Runnable abandon) {
        var offer = new ResourceFuture<T>(abandon);
        Results.ignore(
                resource.whenComplete((opened, thrown) -> {
                    if (thrown != null) {
                        offer.fail(FailureCauses.of(thrown));
                    } else if (!offer.deliver(opened)) {
                        close.accept(opened);
                    }
                }));
        return offer;
    }

    private boolean deliver(T opened) {
        return !isAbandoned && super.complete(opened);
    }

    private void fail(Throwable cause) {
        if (!isAbandoned) {
            super.completeExceptionally(cause);
        }
    }

    private void giveUp() {
        isAbandoned = true;
        abandon.run();
    }

    @Override
    public boolean cancel(boolean mayInterrupt) {
        giveUp();
        return super.cancel(mayInterrupt);
    }

    @Override
    public boolean complete(T value) {
        giveUp();
        return super.complete(value);
    }

    @Override
    public boolean completeExceptionally(Throwable cause) {
        giveUp();
        return super.completeExceptionally(cause);
    }
}
