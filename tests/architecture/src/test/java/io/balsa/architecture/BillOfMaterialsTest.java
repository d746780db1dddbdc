package io.balsa.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// The BOM has no parent POM, so it repeats the root POM's versions.
class BillOfMaterialsTest {
    private static final Pattern VERSION =
            Pattern.compile("<(grpc|netty|protobuf)\\.version>[^<]+</");

    private static final Pattern OWN_VERSION = Pattern.compile("<version>(.*?)</version>");

    @Test
    void declaresTheVersionsThatBalsaIsBuiltWith() {
        var bom = SourceTree.read(SourceTree.ROOT.resolve("integrations/bom/pom.xml"));
        var parent = SourceTree.read(SourceTree.ROOT.resolve("pom.xml"));
        var versions = VERSION.matcher(bom).results().map(MatchResult::group).toList();

        assertThat(versions).hasSize(3).allMatch(parent::contains);
        assertThat(first(bom)).isEqualTo(first(parent));
    }

    private static String first(String pom) {
        return OWN_VERSION.matcher(pom).results().findFirst().orElseThrow().group(1);
    }
}
