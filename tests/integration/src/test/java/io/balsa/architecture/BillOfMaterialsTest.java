package io.balsa.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.regex.Pattern;
import java.util.stream.Stream;

class BillOfMaterialsTest {
    private static final String BOM = "integrations/bom/pom.xml";

    /// The BOM has no parent POM, so it repeats the root POM's version.
    @Test
    void hasTheVersionOfTheModules() {
        assertThat(elements(BOM, "version").findFirst())
                .isEqualTo(elements("pom.xml", "version").findFirst());
    }

    /// Importing it must not change the version of an application's Netty or gRPC.
    @Test
    void managesOnlyBalsa() {
        assertThat(elements(BOM, "groupId")).containsOnly("io.balsa", "org.apache.maven.plugins");
    }

    private static Stream<String> elements(String pom, String name) {
        return Pattern.compile("<%s>(.*?)</".formatted(name))
                .matcher(SourceTree.read(SourceTree.ROOT.resolve(pom)))
                .results()
                .map(match -> match.group(1));
    }
}
