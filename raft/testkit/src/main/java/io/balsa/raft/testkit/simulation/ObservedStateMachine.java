package io.balsa.raft.testkit.simulation;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.machine.ForwardingMachine;
import io.balsa.raft.node.machine.StateMachineAdapter;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.testkit.checker.PropertyChecker;
import io.balsa.raft.testkit.world.Fingerprint;
import io.balsa.raft.testkit.world.Trace;

import java.nio.ByteBuffer;
import java.util.function.LongSupplier;

/// A member's state machine, observed by the [PropertyChecker].
record ObservedStateMachine<R>(
        MemberId member,
        StateMachineAdapter<R> machine,
        LongSupplier digest,
        Trace trace,
        PropertyChecker checker)
        implements ForwardingMachine<R> {
    /// An attempt that throws does not count: it is repeated if the state was unavailable.
    @Override
    public R apply(EntryId id, ByteBuffer command) {
        var fingerprint = Fingerprint.of(command);
        trace.note(Fingerprint.mix(fingerprint, member.value()), () -> member + " applies " + id);
        var result = machine.apply(id, command);
        checker.onApplied(member, id, fingerprint);
        checker.onReached(member, id.index(), digest.getAsLong());
        return result;
    }

    /// The checker sees the state after each command.
    @Override
    public boolean batches(Entry command) {
        return false;
    }
}
