package io.balsa.simulator.network;

import io.balsa.simulator.world.SimulatedProcess;
/// A process that opens connections.
///
/// @param name how the story calls it

import java.net.InetAddress;

public record Caller(String name, InetAddress ip, SimulatedProcess process) {}
