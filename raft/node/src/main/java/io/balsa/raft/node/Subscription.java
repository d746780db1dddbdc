package io.balsa.raft.node;

/// The subscription of a listener. Close it to end the calls; a call in progress may finish after
/// that.
public interface Subscription extends AutoCloseable {
    @Override
    void close();
}
