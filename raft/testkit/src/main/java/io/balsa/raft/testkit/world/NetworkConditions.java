package io.balsa.raft.testkit.world;

/// How a [SimulatedNetwork] treats messages. Probabilities are between 0 and 1, and apply to each
/// message.
///
/// @param loss the probability that a message is lost
/// @param duplication the probability that it arrives twice
/// @param straggling the probability that it is delayed by `straggler`
/// @param inOrder whether messages between two members arrive in order, except for stragglers and
///   duplicates
/// @param notice the probability that the sender is notified of a loss
public record NetworkConditions(
        Delay delay,
        Delay straggler,
        double loss,
        double duplication,
        double straggling,
        double notice,
        boolean inOrder) {

    /// A network without faults: every message arrives once, in order, after `delay`.
    public static NetworkConditions perfect(Delay delay) {
        return new NetworkConditions(delay, delay, 0, 0, 0, 1, true);
    }
}
