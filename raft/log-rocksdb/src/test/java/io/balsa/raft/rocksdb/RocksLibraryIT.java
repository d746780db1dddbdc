package io.balsa.raft.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class RocksLibraryIT {
    @Test
    void leavesNoCopyBehindIfTheProcessIsKilled(@TempDir Path temporary) throws Exception {
        assertSucceeds(start(LoadAndHalt.class, temporary));

        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void needsNoTemporaryDirectoryOnceItIsLoaded(@TempDir Path temporary) throws Exception {
        assertSucceeds(start(LoadTwice.class, temporary));
    }

    @Test
    void saysWhatToDoIfItCannotBeExtracted(@TempDir Path temporary) throws Exception {
        var process = start(LoadAndHalt.class, temporary.resolve("missing"));

        assertThat(output(process)).contains("set ROCKSDB_SHAREDLIB_DIR to a writable directory");
        assertThat(process.waitFor()).isNotZero();
    }

    private static Process start(Class<?> main, Path temporary) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Djava.io.tmpdir=" + temporary,
                        "-cp",
                        System.getProperty("java.class.path"),
                        main.getName())
                .redirectErrorStream(true)
                .start();
    }

    private static void assertSucceeds(Process process) throws Exception {
        var output = output(process);
        assertThat(process.waitFor()).as(output).isZero();
    }

    private static String output(Process process) throws IOException {
        return new String(process.getInputStream().readAllBytes(), UTF_8);
    }

    static final class LoadTwice {
        private LoadTwice() {}

        static void main() throws IOException {
            RocksLibrary.load();
            Files.delete(Path.of(System.getProperty("java.io.tmpdir")));
            RocksLibrary.load();
        }
    }

    static final class LoadAndHalt {
        private LoadAndHalt() {}

        static void main() throws IOException {
            RocksLibrary.load();
            Runtime.getRuntime().halt(0);
        }
    }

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
