package io.balsa.raft.testkit.contract;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

import java.io.IOException;

/// Opens a store for each test.
///
/// @param <S> the kind of store
public abstract class StoreFixture<S> {
    private S store;

    /// Opens the store under test: a new one first, and the same again after it was closed.
    protected abstract S open() throws IOException;

    /// Whether the store keeps its data when it is closed.
    protected abstract boolean isDurable();

    abstract void close(S store) throws IOException;

    /// The store is opened here, because subclasses may need their constructor to finish first.
    @BeforeEach
    final void openStore() throws IOException {
        store = open();
    }

    @AfterEach
    final void closeStore() throws IOException {
        close(store);
    }

    final S store() {
        return store;
    }

    /// Closes the store and opens it again. Skips the test if it keeps no data.
    final void reopen() throws IOException {
        assumeTrue(isDurable(), "the store is not durable");
        close(store);
        store = open();
    }
}
