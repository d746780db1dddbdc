package io.balsa.server.main.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.server.main.process.ReloadingAdminToken.TokenFile;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// A token that is replaced while a member runs.
class ReloadingAdminTokenIT {
    private static final String FIRST = "first-0123456789abcdef";
    private static final String SECOND = "second-0123456789abcdef";

    @TempDir private Path directory = Path.of("");

    private Path file = directory;

    @BeforeEach
    void writeFile() throws IOException {
        file = Files.writeString(directory.resolve("token"), FIRST + "\n");
    }

    @Test
    void reloadsATokenOnceItIsStable() throws Exception {
        try (var token = ReloadingAdminToken.unwatched(new TokenFile(file))) {
            Files.writeString(file, SECOND);
            token.poll();
            assertThat(token.matches(FIRST)).isTrue();
            token.poll();
            assertThat(token.matches(SECOND)).isTrue();
        }
    }

    @Test
    void keepsTheOldTokenIfTheFileIsMissingOrInvalid() throws Exception {
        try (var token = ReloadingAdminToken.unwatched(new TokenFile(file))) {
            Files.writeString(file, "");
            token.poll();
            token.poll();
            assertThat(token.matches(FIRST)).isTrue();

            Files.delete(file);
            token.poll();
            token.poll();
            assertThat(token.matches(FIRST)).isTrue();

            Files.writeString(file, SECOND);
            token.poll();
            token.poll();
            assertThat(token.matches(SECOND)).isTrue();
        }
    }

    @Test
    void pollsTheFileAutomatically() throws Exception {
        try (var token = ReloadingAdminToken.open(new TokenFile(file), Duration.ofMillis(5))) {
            Files.writeString(file, SECOND);

            TestCluster.await(() -> token.matches(SECOND));
        }
    }

    @Test
    void reportsWhatIsWrongWithTheFile() throws Exception {
        Files.write(file, new byte[] {(byte) 0xff, (byte) 0xfe});
        expect("does not contain a valid token: it must have 16 to 1024");
        Files.delete(file);
        expect("does not exist: create it, or specify another file");
        Files.createDirectory(file);
        expect("cannot be read (Is a directory): specify a readable file");
    }

    private void expect(String words) {
        assertThatThrownBy(() -> new TokenFile(file).check())
                .isInstanceOf(TokenFile.UnusableException.class)
                .hasMessageContaining(file + " " + words);
    }
}
