package io.balsa.server.features.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.server.features.backup.BackupStores.DirectoryObjectStore;
import io.balsa.server.features.backup.archive.Archive.DamagedObjectException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class DirectoryObjectStoreTest {
    /// A directory can be opened but not read, like a file with a bad sector.
    @Test
    void anObjectThatCannotBeReadIsDamaged(@TempDir Path root) throws IOException {
        Files.createDirectory(root.resolve("object"));

        assertThatThrownBy(() -> new DirectoryObjectStore(root).get("object"))
                .isInstanceOf(DamagedObjectException.class)
                .hasMessageStartingWith("object cannot be read");
    }
}
