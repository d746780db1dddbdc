package io.balsa.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

class ServerJavaTest {
    @TempDir Path jdks;

    @Test
    void skipsOlderJavasAndMissingDirectories() throws IOException {
        var old = install("a", "17.0.15");
        install("b", "1.8.0_452");
        var onMac = install("c/Contents/Home", "25");

        var found =
                ServerJava.installed(
                        Map.of("JAVA_HOME", old.toString()),
                        List.of(jdks.resolve("missing"), jdks));

        assertThat(found).isEqualTo(onMac.resolve("bin/java"));
    }

    @Test
    void prefersTheJavaThatAVariableNames() throws IOException {
        install("a", "25.0.1");
        var named = install("b", "26");

        assertThat(
                        ServerJava.installed(
                                Map.of("JAVA_HOME_26_X64", named.toString()), List.of(jdks)))
                .isEqualTo(named.resolve("bin/java"));
    }

    @Test
    void saysWhatToDoIfNoneIsRecentEnough() throws IOException {
        var old = install("a", "21.0.7");

        assertThatIllegalStateException()
                .isThrownBy(() -> ServerJava.installed(Map.of(), List.of(jdks)))
                .withMessageContainingAll("Java 25", "BALSA_JAVA_HOME");
        assertThatIllegalStateException()
                .isThrownBy(() -> ServerJava.configured(old))
                .withMessageContaining(old + " is not the home of Java 25");
    }

    private Path install(String name, String version) throws IOException {
        var home = Files.createDirectories(jdks.resolve(name));
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"%s\"\n".formatted(version));
        return home;
    }
}
