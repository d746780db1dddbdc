package io.balsa.springboot.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.raft.testkit.contract.Polling;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The classes in the guides are those of this package, and work together.
class GuideIT {
    private static final Path SOURCES = Path.of("src/test/java/io/balsa/springboot/shop");
    private static final Path DOCUMENTS = Path.of("../../docs");

    @Test
    void showsClassesThatCompile() throws Exception {
        var pages =
                Files.readString(DOCUMENTS.resolve("use/spring-boot.md"))
                        + Files.readString(DOCUMENTS.resolve("embed/member.md"));
        for (var name : List.of("Shop", "Reports")) {
            var source = Files.readString(SOURCES.resolve(name + ".java"));
            assertThat(pages).contains(source.substring(source.indexOf('@')));
        }
    }

    @Test
    void anApplicationWithAnEmbeddedMemberBecomesLeader(@TempDir Path directory) {
        var arguments = new String[] {"--shop.data=" + directory, "--balsa.leader.role=reports"};
        try (var shop = SpringApplication.run(Shop.class, arguments)) {
            shop.getBean(BalsaClient.class).keys().put("a", "1");

            Polling.until("the application is the leader", shop.getBean(Reports.class)::isLeading);
        }
    }
}
