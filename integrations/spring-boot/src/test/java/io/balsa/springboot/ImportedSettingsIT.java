package io.balsa.springboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.embedded.EmbeddedMember;
import io.balsa.embedded.MemberOptions;
import io.balsa.raft.testkit.contract.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.config.ConfigDataResourceNotFoundException;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

class ImportedSettingsIT {
    private static final String UNREACHABLE = "127.0.0.1:1";

    private EmbeddedMember member;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        member =
                EmbeddedMember.start(
                        MemberOptions.standalone(directory)
                                .withClientPort("127.0.0.1:0")
                                .with("raft.log_segment_bytes", "" + (4 << 20)));
    }

    @AfterEach
    void stop() {
        member.close();
    }

    @ConfigurationProperties("orders")
    static class Orders {
        private volatile int max = 1;

        public int max() {
            return max;
        }

        public void setMax(int max) {
            this.max = max;
        }
    }

    @SpringBootConfiguration
    @EnableAutoConfiguration
    @EnableConfigurationProperties(Orders.class)
    static class Shop {
        private final List<SettingsChangedEvent> changes = new CopyOnWriteArrayList<>();

        @EventListener
        void onChange(SettingsChangedEvent change) {
            changes.add(change);
        }
    }

    private static ConfigurableApplicationContext run(String endpoint, String imported) {
        return new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--balsa.endpoints=" + endpoint,
                        "--balsa.timeout=" + (endpoint.equals(UNREACHABLE) ? "2s" : "60s"),
                        "--spring.config.import=" + imported);
    }

    @Test
    void areReloadedWhenTheyChange() {
        var keys = member.client().keys();
        keys.put("shop/settings/orders/max", "3");
        keys.put("shop/settings/greeting", "hello");
        try (var shop = run(member.endpoint().orElseThrow(), "balsa:shop/settings/")) {
            var orders = shop.getBean(Orders.class);
            assertThat(orders.max()).isEqualTo(3);
            assertThat(shop.getEnvironment().getProperty("greeting")).isEqualTo("hello");

            keys.put("shop/settings/orders/max", "4");

            var changes = shop.getBean(Shop.class).changes;
            Polling.until("the application is notified", () -> !changes.isEmpty());
            assertThat(orders.max()).isEqualTo(4);
            assertThat(changes.get(0).settings()).containsEntry("orders.max", "4");
            assertThat(shop.getEnvironment().getProperty("orders.max")).isEqualTo("4");
        }
    }

    @Test
    void areNotAppliedIfInvalid() {
        var keys = member.client().keys();
        keys.put("shop/settings/orders/max", "3");
        try (var shop = run(member.endpoint().orElseThrow(), "balsa:shop/settings/")) {
            keys.put("shop/settings/orders/max", "many");

            Polling.until(
                    "the application is notified",
                    () -> !shop.getBean(Shop.class).changes.isEmpty());
            assertThat(shop.getBean(Orders.class).max()).isEqualTo(3);
        }
    }

    @Test
    void areNeededUnlessTheyAreOptional() {
        assertThatThrownBy(() -> run(UNREACHABLE, "balsa:shop/settings/").close())
                .isInstanceOf(ConfigDataResourceNotFoundException.class);
        try (var shop = run(UNREACHABLE, "optional:balsa:shop/settings/")) {
            assertThat(shop.getBean(Orders.class).max()).isEqualTo(1);
        }
    }
}
