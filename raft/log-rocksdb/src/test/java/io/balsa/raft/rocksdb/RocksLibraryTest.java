package io.balsa.raft.rocksdb;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import org.junit.jupiter.api.Test;

import java.io.IOException;

class RocksLibraryTest {
    @Test
    void saysWhatToDoIfItIsMissing() throws Exception {
        var load = new WithoutRocks().loadClass(RocksLibrary.class.getName()).getMethod("load");

        assertThatThrownBy(() -> load.invoke(null))
                .rootCause()
                .isInstanceOf(ClassNotFoundException.class);
        assertThatThrownBy(() -> load.invoke(null))
                .cause()
                .isInstanceOf(IOException.class)
                .hasMessageContaining("put the jar of org.rocksdb:rocksdbjni");
    }

    /// Finds all classes but those of RocksDB.
    private static final class WithoutRocks extends ClassLoader {
        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("org.rocksdb.")) {
                throw new ClassNotFoundException(name);
            }
            if (!name.equals(RocksLibrary.class.getName())) {
                return super.loadClass(name, resolve);
            }
            try (var file = RocksLibrary.class.getResourceAsStream("RocksLibrary.class")) {
                var bytes = requireNonNull(file).readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException failure) {
                throw new ClassNotFoundException(name, failure);
            }
        }
    }
}
