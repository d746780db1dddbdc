package io.balsa.raft.testkit.simulation;

import io.balsa.raft.StateDigest;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.SnapshotMerger;
import io.balsa.raft.spi.StateFiles;
import io.balsa.raft.testkit.checker.PropertyChecker;
import io.balsa.raft.testkit.world.Fingerprint;
import io.balsa.raft.testkit.world.Trace;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/// A member's state machine, observed by the [PropertyChecker].
record ObservedStateMachine<R>(
        MemberId member, RegisterStateMachine<R> machine, Trace trace, PropertyChecker checker)
        implements StateMachine<R> {
    @Override
    public R apply(EntryId id, ByteBuffer command) {
        var fingerprint = Fingerprint.of(command);
        trace.note(Fingerprint.mix(fingerprint, member.value()), () -> member + " applies " + id);
        checker.onApplied(member, id, fingerprint);
        var result = machine.apply(id, command);
        checker.onReached(member, id.index(), machine.digest());
        return result;
    }

    @Override
    public @Nullable StateView view() {
        return machine.view();
    }

    @Override
    public @Nullable StateView delta() {
        return machine.delta();
    }

    @Override
    public @Nullable SnapshotMerger merger() {
        return machine.merger();
    }

    @Override
    public @Nullable StateFiles files() {
        return machine.files();
    }

    @Override
    public void restore(InputStream in) throws IOException {
        machine.restore(in);
    }

    @Override
    public StateDigest stateDigest() {
        return machine.stateDigest();
    }

    @Override
    public EntryId applied() {
        return machine.applied();
    }
}
