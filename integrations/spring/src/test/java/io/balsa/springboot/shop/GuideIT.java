package io.balsa.springboot.shop;

import io.balsa.client.BalsaClient;
import io.balsa.raft.testkit.contract.Polling;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;

import java.nio.file.Path;

/// The classes in the guides are those of this package, and work together.
class GuideIT {
    @Test
    void anApplicationWithAnEmbeddedMemberBecomesLeader(@TempDir Path directory) {
        var arguments = new String[] {"--shop.data=" + directory, "--balsa.leader.role=reports"};
        try (var shop = SpringApplication.run(Shop.class, arguments)) {
            shop.getBean(BalsaClient.class).keys().put("a", "1");

            Polling.until("the application is the leader", shop.getBean(Reports.class)::isLeading);
        }
    }
}
