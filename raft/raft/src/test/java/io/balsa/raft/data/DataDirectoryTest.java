package io.balsa.raft.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.WRITE;

import io.balsa.base.disk.FileDisk;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.CorruptLogException;

import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;

class DataDirectoryTest {
    private static final long CLUSTER = 0xCAFE;
    private static final MemberId MEMBER = MemberId.of(2);
    private static final String TITLE = "Balsa data directory. Do not edit.\n";

    private static final String WITHOUT_GROUP =
            TITLE + "version = 1\ncluster = 000000000000cafe\nmember = 2\n";

    @TempDir private Path temporary;
    private Path path;

    @BeforeEach
    void choose() {
        path = temporary.resolve("balsa").resolve("member-2");
    }

    @Test
    void aLazyDiskHasADirectoryFromItsFirstFileUntilItIsDeleted() throws IOException {
        try (var directory = DataDirectory.open(path, CLUSTER, MEMBER)) {
            var disk = directory.lazyDisk("snapshots/17");
            disk.delete("draft");
            assertThat(disk.list()).isEmpty();
            assertThat(path.resolve("snapshots/17")).doesNotExist();

            disk.grow("draft").close();
            assertThat(directory.lazyDisk("snapshots/17").list()).containsExactly("draft");

            directory.deleteDisk("snapshots/17");
            assertThat(path.resolve("snapshots")).isEmptyDirectory();
        }
    }

    @Test
    void aDiscardedDirectoryKeepsOtherFilesAndTakesANewOwner() throws IOException {
        openAndClose();
        Files.createDirectories(path.resolve("log").resolve("segment"));
        Files.writeString(path.resolve("backup"), "kept");

        DataDirectory.discard(path, List.of("log", "missing"));

        assertThat(DataDirectory.isDiscarded(path)).isTrue();
        assertThat(DataDirectory.ownerOf(path)).isEmpty();
        DataDirectory.open(path, CLUSTER, MemberId.of(9)).close();
        assertThat(DataDirectory.content(path))
                .containsExactly(path.resolve("FORMAT"), path.resolve("backup"));
    }

    @Test
    void recordsItsMemberAndCanBeReopened() throws IOException {
        openAndClose();
        openAndClose();
        assertThat(Files.readString(path.resolve("FORMAT")))
                .contains("version = 1", "cluster = 000000000000cafe", "member = 2");
    }

    @Test
    void saysWhichClusterItBelongsToBeforeItIsOpened() throws IOException {
        assertThat(DataDirectory.ownerOf(path)).isEmpty();
        openAndClose();
        assertThat(DataDirectory.ownerOf(path).map(DataDirectory.Owner::cluster)).hasValue(CLUSTER);
        Files.writeString(path.resolve("FORMAT"), "nonsense");
        assertThatThrownBy(() -> DataDirectory.ownerOf(path))
                .isInstanceOf(CorruptLogException.class);
    }

    @Test
    void keepsADiskInADirectoryOfItsOwn() throws IOException {
        try (var directory = DataDirectory.open(path, CLUSTER, MEMBER)) {
            directory.disk("log").create("file", 10).close();
        }
        try (var directory = DataDirectory.open(path, CLUSTER, MEMBER)) {
            assertThat(directory.disk("log").list()).containsExactly("file");
        }
    }

    /// It would delete the spare file of the first disk.
    @Test
    void rejectsASecondDiskOfTheSameNameWhileItIsOpen() throws IOException {
        try (var directory = DataDirectory.open(path, CLUSTER, MEMBER)) {
            var disk = directory.disk("log");
            disk.prepare(2 << 20, 0);
            directory.disk("snapshots");

            assertThatThrownBy(() -> directory.disk("log"))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("\"log\"")
                    .hasMessageContaining("already open");
            disk.create("segment", 2 << 20).close();
        }
        try (var directory = DataDirectory.open(path, CLUSTER, MEMBER)) {
            assertThat(directory.disk("log").list()).containsExactly("segment");
        }
    }

    @Test
    void rejectsASecondUserAndNamesTheProcess() throws IOException {
        try (var first = DataDirectory.open(path, CLUSTER, MEMBER)) {
            assertThat(first.path()).isEqualTo(path);
            assertRejected()
                    .hasMessageContaining("in use by process " + ProcessHandle.current().pid());
        }
        openAndClose();
    }

    @Test
    void isUnownedAgainOnceItsClaimIsReleased() throws IOException {
        try (var directory = DataDirectory.open(path, CLUSTER, MEMBER)) {
            directory.disk("log").create("segment", 2 << 20).close();
            directory.claim().close();
        }
        DataDirectory.open(path, CLUSTER, MemberId.of(3)).close();
    }

    @Test
    void keepsWhatItsMemberHadBeforeWhenALaterStartFails() throws IOException {
        try (var directory = DataDirectory.open(path, CLUSTER, MEMBER)) {
            directory.disk("log").create("segment", 2 << 20).close();
        }
        try (var directory = DataDirectory.open(path, CLUSTER, MEMBER)) {
            directory.disk("log");
            directory.claim().close();
        }
        try (var directory = DataDirectory.open(path, CLUSTER, MEMBER)) {
            assertThat(directory.disk("log").list()).containsExactly("segment");
        }
    }

    @Test
    void rejectsTheDirectoryOfAnotherMember() throws IOException {
        openAndClose();
        assertThatThrownBy(() -> DataDirectory.open(path, CLUSTER, MemberId.of(3)))
                .hasMessageContaining("belongs to member 2, not to member 3");
    }

    @Test
    void rejectsTheDirectoryOfAnotherCluster() throws IOException {
        openAndClose();
        assertThatThrownBy(() -> DataDirectory.open(path, 1, MEMBER))
                .hasMessageContaining("cluster 000000000000cafe, not to 0000000000000001");
    }

    @Test
    void rejectsTheDirectoryOfAnotherGroup() throws IOException {
        DataDirectory.open(path, CLUSTER, MEMBER, 2).close();
        DataDirectory.open(path, CLUSTER, MEMBER, 2).close();
        assertRejected()
                .hasMessageContaining("belongs to group 2, not to group 1")
                .hasMessageContaining("use another directory");
        assertThatThrownBy(() -> DataDirectory.open(path, CLUSTER, MEMBER, 3))
                .hasMessageContaining("belongs to group 2, not to group 3");
    }

    @Test
    void recordsVersionClusterMemberAndGroup() throws IOException {
        openAndClose();
        assertThat(path.resolve("FORMAT")).hasContent(sealed(WITHOUT_GROUP + "group = 1\n"));
    }

    @Test
    void rejectsAnUnknownFormatVersion() throws IOException {
        openAndClose();
        var file = path.resolve("FORMAT");
        Files.writeString(file, sealed(TITLE + "version = 7\nstores = 3\n"));
        assertRejected()
                .hasMessageContaining(
                        "format version 7, but this version of Balsa reads version "
                                + DataDirectory.VERSION);
    }

    @Test
    void neverLowersTheVersionAndRejectsARaisedOne() throws IOException {
        try (var directory = DataDirectory.open(path, CLUSTER, MEMBER)) {
            directory.raiseVersion(0);
            assertThat(path.resolve("FORMAT")).content().contains("version = 1");
            directory.raiseVersion(DataDirectory.VERSION + 1);
        }
        assertRejected().hasMessageContaining("has format version " + (DataDirectory.VERSION + 1));
    }

    private static String sealed(String lines) {
        var checksum = new CRC32C();
        checksum.update(lines.getBytes(UTF_8));
        return (lines + "checksum = %08x\n".formatted(checksum.getValue())).repeat(2);
    }

    @Test
    void survivesEveryFlippedBitOfTheFormatFile() throws IOException {
        openAndClose();
        var file = path.resolve("FORMAT");
        var intact = Files.readAllBytes(file);
        for (var bit = 0; bit < intact.length * Byte.SIZE; bit++) {
            Files.write(file, flip(intact, bit), WRITE);

            assertThat(DataDirectory.ownerOf(path))
                    .as("bit %d", bit)
                    .hasValue(new DataDirectory.Owner(CLUSTER, MEMBER));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void repairsEitherCopyOfTheFormat(int copy) throws IOException {
        openAndClose();
        var file = path.resolve("FORMAT");
        var intact = Files.readAllBytes(file);
        Files.write(file, flip(intact, copy * intact.length / 2 * Byte.SIZE));

        openAndClose();

        assertThat(file).hasBinaryContent(intact);
    }

    private static byte[] flip(byte[] bytes, int bit) {
        var flipped = bytes.clone();
        flipped[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
        return flipped;
    }

    @Test
    void noticesEveryBitThatIsFlippedInBothCopiesOfTheFormat() throws IOException {
        openAndClose();
        var file = path.resolve("FORMAT");
        var intact = Files.readAllBytes(file);
        var bits = intact.length / 2 * Byte.SIZE;
        for (var bit = 0; bit < bits; bit++) {
            Files.write(file, flip(flip(intact, bit), bits + bit), WRITE);

            assertThatThrownBy(() -> DataDirectory.ownerOf(path))
                    .as("bit %d", bit)
                    .isInstanceOf(CorruptLogException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "something else", TITLE, WITHOUT_GROUP, WITHOUT_GROUP + "kind = 2"})
    void rejectsAnUnreadableFormatFile(String text) throws IOException {
        openAndClose();
        Files.writeString(path.resolve("FORMAT"), text);
        assertRejected().hasMessageContaining("FORMAT is damaged");
    }

    @Test
    void rejectsADirectoryWithForeignFilesAndLeavesItUnchanged() throws IOException {
        Files.createDirectories(path);
        Files.writeString(path.resolve("thesis.txt"), "");
        assertRejected().hasMessageContaining("thesis.txt").hasMessageContaining("empty directory");
        assertThat(path.resolve("LOCK")).doesNotExist();
    }

    @Test
    void ignoresWhatANewVolumeContains() throws IOException {
        var lost = Files.createDirectories(path.resolve("lost+found"));
        var hidden = Files.createFile(path.resolve(".provisioned"));

        DataDirectory.create(path, CLUSTER, MemberId.of(1), DataDirectoryTest::writeALog);
        Files.delete(path.resolve("FORMAT"));
        FileDisk.deleteDirectory(path.resolve("log"));
        openAndClose();

        assertThat(List.of(lost, hidden)).allMatch(Files::exists);
    }

    @Test
    void createsContentOnlyInAnEmptyDirectory() throws IOException {
        DataDirectory.create(path, CLUSTER, MemberId.of(1), DataDirectoryTest::writeALog);

        assertThatThrownBy(() -> DataDirectory.create(path, CLUSTER, MemberId.of(1), _ -> {}))
                .isInstanceOf(DirectoryNotEmptyException.class);
        assertThat(DataDirectory.content(path))
                .containsExactly(path.resolve("FORMAT"), path.resolve("log"));
    }

    @Test
    void rejectsContentThatACrashLeftIncompleteUntilItIsCreatedAgain() throws IOException {
        Files.createDirectories(path.resolve("balsa-unfinished/snapshots"));
        Files.createDirectories(path.resolve("log/moved"));
        assertThatThrownBy(this::openAndClose).hasMessageContaining("run it again");

        DataDirectory.create(path, CLUSTER, MemberId.of(1), DataDirectoryTest::writeALog);

        assertThat(DataDirectory.content(path))
                .containsExactly(path.resolve("FORMAT"), path.resolve("log"));
        assertThat(path.resolve("log")).isEmptyDirectory();
    }

    /// Otherwise the member would pass for an unfinished one if it lost its FORMAT file.
    @Test
    void deletesWhatACrashLeftOfACompleteCreation() throws IOException {
        DataDirectory.create(path, CLUSTER, MemberId.of(1), DataDirectoryTest::writeALog);
        Files.createDirectory(path.resolve("balsa-unfinished"));

        DataDirectory.open(path, CLUSTER, MemberId.of(1)).close();

        assertThat(path.resolve("balsa-unfinished")).doesNotExist();
    }

    @Test
    void canBeCreatedAfterACrashAndThenAFailure() throws IOException {
        Files.createDirectories(path.resolve("balsa-unfinished"));
        Files.createDirectories(path.resolve("log/moved"));
        DataDirectory.Content failing =
                _ -> {
                    throw new IOException("damaged");
                };
        assertThatThrownBy(() -> DataDirectory.create(path, CLUSTER, MemberId.of(1), failing))
                .hasMessage("damaged");

        DataDirectory.create(path, CLUSTER, MemberId.of(1), DataDirectoryTest::writeALog);

        assertThat(path.resolve("log")).isEmptyDirectory();
    }

    /// A link to itself fails like a disk that cannot be read.
    @Test
    void doesNotTakeAFailureToLookForADirectoryWithoutAnOwner() throws IOException {
        var format = Files.createDirectories(path).resolve("FORMAT");
        Files.createSymbolicLink(format, format);

        assertThatThrownBy(() -> DataDirectory.ownerOf(path)).hasMessageContaining("cannot check");
    }

    private static void writeALog(DataDirectory directory) throws IOException {
        var _ = directory.disk("log");
    }

    @Test
    void continuesWhereACrashStoppedItsCreation() throws IOException {
        Files.createDirectories(path);
        Files.writeString(path.resolve("LOCK"), "1");
        Files.writeString(path.resolve("FORMAT.new"), "Balsa da");
        openAndClose();
        assertThat(path.resolve("FORMAT.new")).doesNotExist();
    }

    @Test
    void rejectsAFileInThePlaceOfADirectory() throws IOException {
        Files.createDirectories(path.getParent());
        Files.writeString(path, "");
        assertThatThrownBy(this::openAndClose).isInstanceOf(IOException.class);
    }

    private void openAndClose() throws IOException {
        DataDirectory.open(path, CLUSTER, MEMBER).close();
    }

    private AbstractThrowableAssert<?, ? extends Throwable> assertRejected() {
        return assertThatThrownBy(this::openAndClose).isInstanceOf(IOException.class);
    }
}
