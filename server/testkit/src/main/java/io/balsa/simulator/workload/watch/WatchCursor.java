package io.balsa.simulator.workload.watch;

import com.google.protobuf.ByteString;

import io.balsa.simulator.property.watch.ExpectedEvents;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchCreateRequest.FilterType;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;

/// What a client wants to watch, and how far it has come. It outlives the streams that carry it.
final class WatchCursor {
    private final WorkloadContext context;
    private final WatchCreateRequest.Builder request = WatchCreateRequest.newBuilder();

    /// Draws the keys, the options and the start revision.
    WatchCursor(WorkloadContext context, long id) {
        this.context = context;
        request.setWatchId(id).setPrevKv(context.oneIn(2)).setProgressNotify(context.oneIn(3));
        switch (context.random().nextInt(4)) {
            case 0 -> request.setKey(context.any(Writer.KEYS));
            case 1 -> request.setKey(context.any(Writer.KEYS)).setRangeEnd(Writer.PREFIX_END);
            case 2 -> request.setKey(Writer.PREFIX).setRangeEnd(Writer.PREFIX_END);
            default -> request.setRangeEnd(ByteString.copyFrom(new byte[1]));
        }
        if (context.oneIn(4)) {
            request.addFilters(context.oneIn(2) ? FilterType.NOPUT : FilterType.NODELETE);
        }
        var now = context.ledger().revision();
        request.setStartRevision(
                switch (context.random().nextInt(5)) {
                    case 0, 1 -> 0;
                    case 2, 3 -> context.random().nextLong(now) + 1;
                    default -> now + context.random().nextInt(2, 6);
                });
    }

    /// The request that starts or resumes it.
    WatchRequest createRequest() {
        return WatchRequest.newBuilder().setCreateRequest(request).build();
    }

    /// The first revision that it has not seen; 0 until a watch "from now" is confirmed.
    long nextRevision() {
        return request.getStartRevision();
    }

    /// Advances past a response. After a compaction, it continues with the oldest revision left.
    void onResponse(WatchResponse response) {
        if (response.getCanceled()) {
            request.setStartRevision(Math.max(nextRevision(), response.getCompactRevision()));
        } else if (!response.getCreated() || nextRevision() == 0) {
            request.setStartRevision(response.getHeader().getRevision() + 1);
        }
    }

    /// Whether no event up to `revision` is still to come.
    boolean hasSeen(long revision) {
        var expected = new ExpectedEvents(context.ledger(), request.build());
        return nextRevision() != 0 && expected.between(nextRevision(), revision).isEmpty();
    }
}
