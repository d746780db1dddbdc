package io.balsa.simulator.cluster;

import io.balsa.kv.store.KvStore;
import io.balsa.server.service.member.Member;
/// A member from one start to the next stop or crash.
///
/// @param replica its copy of the store, which only checks may read
import io.balsa.server.startup.ClientApis;
import io.balsa.simulator.world.SimulatedProcess;

public record Incarnation(
        SimulatedProcess process, Member member, KvStore replica, ClientApis apis) {}
