package io.balsa.kv.store.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.storage.OrderedStore;
import io.balsa.kv.store.storage.OrderedStoreContract;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

class RocksStoreTest extends OrderedStoreContract {
    @TempDir private Path directory;
    private @Nullable RocksStore engine;

    @Override
    protected OrderedStore create() throws IOException {
        engine = RocksStore.create(directory.resolve("store"), true);
        return engine;
    }

    @Override
    protected int rounds() {
        return 20;
    }

    @AfterEach
    void close() {
        requireNonNull(engine).close();
    }

    @Test
    void readsFailAfterClose() {
        var frozen = requireNonNull(engine).freeze();
        close();
        assertThatThrownBy(() -> frozen.get(Bytes.of("a"))).hasMessageContaining("closed");
        assertThatThrownBy(() -> frozen.scan(KeyRange.ALL, _ -> true))
                .hasMessageContaining("closed");
    }
}
