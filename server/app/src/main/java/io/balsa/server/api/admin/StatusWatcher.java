package io.balsa.server.api.admin;

import io.balsa.raft.Subscription;
import io.balsa.server.api.binding.ServerStream;
import io.balsa.server.service.membership.ClusterAdmin;
import io.balsa.server.service.request.RequestFailure;
import io.balsa.wire.v1.MemberStatus;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;
import java.util.function.Supplier;

/// Streams the member's status to one client until it disconnects. Nothing is queued for a slow
/// client: it gets the latest status when it is ready.
final class StatusWatcher {
    private final ServerStream<MemberStatus> client;
    private final Consumer<StatusWatcher> onEnd;

    // Guarded by this, because only one thread at a time may write to a call.
    private @Nullable Subscription subscription;
    private boolean isDone;
    private boolean isBehind;

    /// @param onEnd called when the stream has ended
    StatusWatcher(ServerStream<MemberStatus> client, Consumer<StatusWatcher> onEnd) {
        this.client = client;
        this.onEnd = onEnd;
    }

    void follow(ClusterAdmin admin, Supplier<MemberStatus> latest) {
        client.onCancel(this::end);
        client.onReady(() -> catchUp(latest));
        show(latest);
        var begun = admin.watch(_ -> show(latest));
        synchronized (this) {
            subscription = begun;
            if (isDone) {
                begun.close();
            }
        }
    }

    private synchronized void catchUp(Supplier<MemberStatus> latest) {
        if (isBehind) {
            show(latest);
        }
    }

    private synchronized void show(Supplier<MemberStatus> latest) {
        if (!isDone) {
            isBehind = !client.isReady();
            if (!isBehind) {
                client.send(latest.get());
            }
        }
    }

    synchronized void fail(RequestFailure reason) {
        if (!isDone) {
            end();
            client.fail(reason);
        }
    }

    private synchronized void end() {
        isDone = true;
        onEnd.accept(this);
        if (subscription != null) {
            subscription.close();
        }
    }
}
