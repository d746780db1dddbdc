package io.balsa.simulator.workload.lock;

import com.google.protobuf.ByteString;

import io.balsa.simulator.property.lock.FencingTokensGrow;
import io.balsa.simulator.property.lock.LockHistory;
import io.balsa.simulator.property.lock.LocksAreGrantedInOrder;
import io.balsa.simulator.property.lock.MutualExclusion;
import io.balsa.simulator.property.lock.WaitersKeepTheirPlace;
import io.balsa.simulator.workload.WorkloadContext;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The clients that contend for one lock, and the properties that every lock has.
final class LockContenders<A> {
    private final LockHistory history;
    private final List<LockContender<A>> contenders = new ArrayList<>();

    /// @param title what its clients are called in the story
    LockContenders(WorkloadContext context, LockApi<A> api, ByteString name, String title) {
        history = new LockHistory(context.cluster(), name);
        context.checking(new MutualExclusion(history));
        context.checking(new LocksAreGrantedInOrder(history));
        context.checking(new WaitersKeepTheirPlace(history));
        context.checking(new FencingTokensGrow(history));
        // One more than the plan says, because a single client would never wait.
        for (var number = 1; number <= context.clients() + 1; number++) {
            contenders.add(new LockContender<>(context, api, title + " " + number));
        }
    }

    LockHistory history() {
        return history;
    }

    void start() {
        contenders.forEach(LockContender::start);
    }

    void finish() {
        contenders.forEach(LockContender::finish);
    }

    Stream<String> pending() {
        return contenders.stream().flatMap(LockContender::pending);
    }
}
