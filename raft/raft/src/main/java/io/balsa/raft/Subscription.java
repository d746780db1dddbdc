package io.balsa.raft;

/// The subscription of a listener. Close it to unsubscribe; a call in progress may still finish.
public interface Subscription extends AutoCloseable {
    @Override
    void close();
}
