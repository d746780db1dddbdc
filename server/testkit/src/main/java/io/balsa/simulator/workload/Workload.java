package io.balsa.simulator.workload;

import java.util.List;

/// Clients of one kind. Its constructor may register observers; nothing is sent before [#start].
///
/// A workload keeps to a key prefix of its own. It must tolerate whatever the others do to the
/// whole cluster: compaction, alarms, changes of the membership, and authentication.
public interface Workload {
    /// The members are starting, and faults may begin at any time.
    void start();

    /// The faults have ended. The clients begin their last requests, which must succeed.
    void finish();

    /// What the clients still wait for after [#finish]; empty when they are done.
    List<String> pending();
}
