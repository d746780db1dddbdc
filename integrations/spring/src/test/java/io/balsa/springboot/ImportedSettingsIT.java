package io.balsa.springboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.balsa.client.KeyRange;
import io.balsa.client.Operation;
import io.balsa.client.Transaction;
import io.balsa.embedded.EmbeddedMember;
import io.balsa.embedded.MemberOptions;
import io.balsa.raft.testkit.contract.Polling;
import io.balsa.raft.testkit.network.FreePorts;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.config.ConfigDataResourceNotFoundException;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

class ImportedSettingsIT {
    private static final String PREFIX = "shop/settings/";

    private EmbeddedMember member;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        member = start(directory, "127.0.0.1:0");
    }

    private static EmbeddedMember start(Path directory, String endpoint) throws Exception {
        return EmbeddedMember.start(
                MemberOptions.standalone(directory)
                        .withClientPort(endpoint)
                        .with("internal.log_segment_bytes", "" + (4 << 20)));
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

    @ConfigurationProperties("shipping")
    static class Shipping {
        private final Map<String, Integer> prices = new ConcurrentHashMap<>(Map.of("letter", 1));
        private final Orders express = new Orders();
        private volatile boolean isSealed;
        private volatile int trucks = 1;

        public Map<String, Integer> getPrices() {
            return prices;
        }

        public Orders getExpress() {
            return express;
        }

        public int getTrucks() {
            return trucks;
        }

        public void setTrucks(int trucks) {
            if (isSealed) {
                throw new IllegalStateException("sealed");
            }
            this.trucks = trucks;
        }
    }

    @ConfigurationProperties("tax")
    record Tax(@DefaultValue("19") int percent) {}

    static class Pool {
        private volatile int size;

        Pool(Tax tax) {
            size = tax.percent();
        }

        public int getSize() {
            return size;
        }

        public void setSize(int size) {
            this.size = size;
        }
    }

    @SpringBootConfiguration
    @EnableAutoConfiguration
    @EnableConfigurationProperties({Orders.class, Shipping.class, Tax.class})
    static class Shop implements DisposableBean {
        private final List<SettingsChangedEvent> changes = new CopyOnWriteArrayList<>();

        private final CountDownLatch shutdown = new CountDownLatch(1);

        @Bean
        @ConfigurationProperties("pool")
        Pool pool(Tax tax) {
            return new Pool(tax);
        }

        @EventListener
        @Order(1)
        void fail(SettingsChangedEvent change) {
            throw new IllegalStateException("a listener with a bug");
        }

        @EventListener
        @Order(2)
        void block(SettingsChangedEvent change) throws InterruptedException {
            shutdown.await();
        }

        @EventListener
        void onChange(SettingsChangedEvent change) {
            changes.add(change);
        }

        @Override
        public void destroy() {
            shutdown.countDown();
        }
    }

    private static ConfigurableApplicationContext run(
            String endpoint, String timeout, String imported) {
        return new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--balsa.endpoints=" + endpoint,
                        "--balsa.timeout=" + timeout,
                        "--spring.config.import=" + imported);
    }

    @Test
    void areReloadedWhenTheyChange() {
        var keys = member.client().keys();
        keys.put("shop/settings/orders/max", "3");
        keys.put("shop/settings/greeting", "hello");
        try (var shop = run()) {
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
    void areNotHeldUpByABeanWithoutADefaultConstructor() {
        try (var shop = run()) {
            put("pool/size=2", "orders/max=3");

            awaitChanges(shop, 1);
            assertThat(shop.getBean(Orders.class).max()).isEqualTo(3);
        }
    }

    @Test
    void returnToTheirDefaultsWhenTheyAreDeleted() {
        put(
                "orders/max=3",
                "shipping/express/max=4",
                "shipping/prices/letter=5",
                "shipping/prices/box=6");
        try (var shop = run()) {
            var shipping = shop.getBean(Shipping.class);
            assertThat(shipping.prices).isEqualTo(Map.of("letter", 5, "box", 6));

            member.client().keys().delete(KeyRange.startingWith(PREFIX));

            awaitChanges(shop, 1);
            assertThat(shop.getBean(Orders.class).max()).isEqualTo(1);
            assertThat(shipping.express.max()).isEqualTo(1);
            assertThat(shipping.prices).isEqualTo(Map.of("letter", 1));
        }
    }

    /// The invalid value is for a bean with setters, for a record, and for a bean that rejects it
    /// only while it runs.
    @ParameterizedTest
    @ValueSource(strings = {"shipping/express/max=many", "tax/percent=much", "shipping/trucks=2"})
    void areAppliedAllOrNothing(String invalid) {
        put("orders/max=3");
        try (var shop = run()) {
            shop.getBean(Shipping.class).isSealed = invalid.contains("trucks");

            put("orders/max=4", "greeting=hello", invalid);

            Polling.until("it is rejected", () -> health(shop).containsKey("invalidSettings"));
            assertThat(shop.getBean(Orders.class).max()).isEqualTo(3);
            assertThat(shop.getEnvironment().getProperty("orders.max")).isEqualTo("3");
            assertThat(shop.getEnvironment().getProperty("greeting")).isNull();
            assertThat(health(shop)).containsEntry("views", Map.of("balsa:" + PREFIX, "stale"));

            member.client().keys().delete(PREFIX + invalid.split("=", -1)[0]);

            awaitChanges(shop, 1);
            assertThat(shop.getBean(Orders.class).max()).isEqualTo(4);
            assertThat(health(shop)).doesNotContainKey("invalidSettings");
        }
    }

    @Test
    void reachAListenerAfterOthersThatThrowAndBlock() {
        try (var shop = run()) {
            for (var max = 1; max <= 3; max++) {
                put("orders/max=" + max);
                awaitChanges(shop, max);
            }
            var current = Map.of("balsa:" + PREFIX, "current");
            Polling.until("it is current", () -> current.equals(health(shop).get("views")));
        }
    }

    private ConfigurableApplicationContext run() {
        return run(member.endpoint().orElseThrow(), "60s", "balsa:" + PREFIX);
    }

    /// Writes settings of the form `name=value` in one transaction.
    private void put(String... settings) {
        var puts =
                Stream.of(settings)
                        .map(setting -> setting.split("=", -1))
                        .map(parts -> Operation.put(PREFIX + parts[0], parts[1]));
        member.client().keys().commit(Transaction.when().then(puts.toArray(Operation[]::new)));
    }

    private static void awaitChanges(ConfigurableApplicationContext shop, int count) {
        Polling.until("it is notified", () -> shop.getBean(Shop.class).changes.size() == count);
    }

    private static Map<String, Object> health(ConfigurableApplicationContext shop) {
        var indicator = shop.getBean("balsaHealthIndicator", HealthIndicator.class);
        return requireNonNull(indicator.health()).getDetails();
    }

    @Test
    void areNeededUnlessTheyAreOptional(@TempDir Path directory) throws Exception {
        var late = "127.0.0.1:" + FreePorts.one();
        assertThatThrownBy(() -> run(late, "1s", "balsa:" + PREFIX).close())
                .isInstanceOf(ConfigDataResourceNotFoundException.class);

        try (var shop = run(late, "1s", "optional:balsa:" + PREFIX)) {
            assertThat(shop.getBean(Orders.class).max()).isEqualTo(1);
            member.close();
            member = start(directory, late);
            put("orders/max=3");

            Polling.until("they arrive", () -> shop.getBean(Orders.class).max() == 3);
        }
    }
}
