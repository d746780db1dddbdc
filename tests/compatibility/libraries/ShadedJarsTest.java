import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.File;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// The jars of `balsa-client` and `balsa-embedded` conflict with no other jar. If a new library
/// fails this test, relocate it in the root POM, and add it to the jar's `META-INF/NOTICE`.
class ShadedJarsTest {
    private static final String METADATA =
            "module-info.class|META-INF/(MANIFEST.MF|NOTICE|.*LICENSE)";
    private static final String CLIENT_API = "io/balsa/client/((admin|recipes|users)/)?[^/]+";

    @Test
    void theClientHasOnlyItsApiAndRelocatedNames() throws IOException {
        assertThat(entries("balsa-client"))
                .contains("io/balsa/client/BalsaClient.class", "module-info.class")
                .anyMatch(name -> name.startsWith("META-INF/native-image/"))
                .filteredOn(name -> !name.matches(METADATA))
                .filteredOn(name -> !name.matches(CLIENT_API))
                .filteredOn(name -> !name.startsWith("io/balsa/shaded/"))
                .filteredOn(
                        name -> !name.matches("META-INF/(services|native-image)/io.balsa.shaded.*"))
                .isEmpty();
    }

    @Test
    void theMemberHasOnlyItsOwnAndRelocatedNames() throws IOException {
        assertThat(entries("balsa-embedded"))
                .contains("io/balsa/embedded/EmbeddedMember.class")
                .filteredOn(name -> !name.matches(METADATA))
                .filteredOn(name -> !name.matches("io/balsa/(embedded|server|shaded)/.*"))
                .filteredOn(
                        name -> !name.matches("META-INF/(services/|native/lib)io.balsa.shaded.*"))
                .isEmpty();
    }

    @Test
    void noClassIsInBoth() throws IOException {
        var client = new HashSet<>(entries("balsa-client"));

        assertThat(entries("balsa-embedded"))
                .filteredOn(name -> name.endsWith(".class") && client.contains(name))
                .isEmpty();
    }

    private static List<String> entries(String artifact) throws IOException {
        var jar =
                Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                        .filter(path -> path.contains("/" + artifact + "/"))
                        .findFirst()
                        .orElseThrow();
        try (var zip = new ZipFile(jar)) {
            return zip.stream()
                    .filter(entry -> !entry.isDirectory())
                    .map(ZipEntry::getName)
                    .toList();
        }
    }
}
