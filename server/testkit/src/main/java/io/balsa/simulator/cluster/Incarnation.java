package io.balsa.simulator.cluster;

import io.balsa.kv.store.KvStore;
import io.balsa.server.kernel.member.Member;
import io.balsa.server.main.startup.ClientApis;
import io.balsa.simulator.world.SimulatedProcess;

import java.util.List;

/// A member from one start to the next stop or crash.
///
/// @param replica its copy of the store, which only checks may read
/// @param repairs what the start has quarantined, one sentence each
public record Incarnation(
        SimulatedProcess process,
        Member member,
        KvStore replica,
        ClientApis apis,
        List<String> repairs) {}
