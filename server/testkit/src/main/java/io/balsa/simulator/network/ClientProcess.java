package io.balsa.simulator.network;

import io.balsa.simulator.world.SimulatedProcess;

import java.net.InetAddress;

/// A process that opens connections.
///
/// @param name how the story calls it
public record ClientProcess(String name, InetAddress ip, SimulatedProcess process) {}
