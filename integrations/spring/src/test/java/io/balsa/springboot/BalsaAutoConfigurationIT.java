package io.balsa.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.client.BalsaClient;
import io.balsa.client.KeyRange;
import io.balsa.embedded.EmbeddedMember;
import io.balsa.embedded.MemberOptions;
import io.balsa.raft.testkit.contract.Polling;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.annotation.Order;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;
import org.springframework.integration.support.locks.LockRegistry;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

class BalsaAutoConfigurationIT {
    private static EmbeddedMember member;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        member =
                EmbeddedMember.start(
                        MemberOptions.standalone(directory)
                                .withClientPort("127.0.0.1:0")
                                .with("internal.log_segment_bytes", "" + (4 << 20)));
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    private static ApplicationContextRunner application() {
        return new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(
                                BalsaAutoConfiguration.class, BalsaHealthAutoConfiguration.class))
                .withPropertyValues("balsa.endpoints=" + member.endpoint().orElseThrow());
    }

    private static Health health(AssertableApplicationContext application) {
        return requireNonNull(application.getBean(HealthIndicator.class).health());
    }

    @Test
    void providesAClientAndLocks() {
        application()
                .run(context -> {
                    context.getBean(BalsaClient.class).keys().put("a", "1");
                    assertThat(member.client().keys().text("a")).contains("1");

                    var locks = (LockRegistry<?>) context.getBean(LockRegistry.class);
                    var lock = locks.obtain("orders");
                    assertThat(lock.tryLock()).isTrue();
                    assertThat(
                                    member.client()
                                            .recipes()
                                            .lock("locks/orders")
                                            .tryAcquire(Duration.ZERO))
                            .isEmpty();
                    lock.unlock();
                });
    }

    @Test
    void reportsTheHealthOfTheCluster() {
        application()
                .run(context -> {
                    // The first call loads classes, which takes longer than the health check's
                    // timeout.
                    context.getBean(BalsaClient.class).keys().get("first");
                    var health = health(context);
                    assertThat(health.getStatus()).isEqualTo(Status.UP);
                    assertThat(health.getDetails()).containsKey("revision");
                });
        application()
                .withPropertyValues("balsa.endpoints=127.0.0.1:1")
                .run(context -> {
                    var health = health(context);
                    assertThat(health.getStatus()).isEqualTo(Status.DOWN);
                });
        application()
                .withPropertyValues("management.health.balsa.enabled=false")
                .run(context -> assertThat(context).doesNotHaveBean(HealthIndicator.class));
    }

    /// An application that records when it becomes the leader.
    @Configuration
    static class Reports {
        private final List<String> roles = new CopyOnWriteArrayList<>();

        @EventListener
        void onGranted(OnGrantedEvent event) {
            roles.add(event.getRole());
        }
    }

    @Test
    void publishesALeadershipEvent() {
        application()
                .withUserConfiguration(Reports.class)
                .withPropertyValues("balsa.leader.role=reports")
                .run(context -> {
                    var roles = context.getBean(Reports.class).roles;
                    Polling.until(
                            "the application is the leader",
                            () -> roles.equals(List.of("reports")));
                });
    }

    /// An application whose listeners block, before one that must not wait for them.
    @Configuration
    static class Stuck {
        private final CompletableFuture<Leadership> granted = new CompletableFuture<>();
        private final CompletableFuture<Boolean> revoked = new CompletableFuture<>();

        @EventListener
        void onGranted(OnGrantedEvent event) throws InterruptedException {
            granted.complete((Leadership) event.getContext());
            new CountDownLatch(1).await();
        }

        @EventListener
        @Order(1)
        void waitForTheNext(OnRevokedEvent event) {
            revoked.join();
        }

        @EventListener
        @Order(2)
        void onRevoked(OnRevokedEvent event) {
            revoked.complete(event.getContext().isLeader());
        }
    }

    @Test
    void noListenerDelaysTheEndOfALeadership() {
        application()
                .withUserConfiguration(Stuck.class)
                .withPropertyValues("balsa.leader.role=stuck")
                .run(context -> {
                    var stuck = context.getBean(Stuck.class);
                    var leadership = stuck.granted.get(60, SECONDS);
                    assertThat(leadership.isLeader()).isTrue();

                    member.client().keys().delete(KeyRange.of(leadership.lock().key()));

                    assertThat(stuck.revoked.get(60, SECONDS)).isFalse();
                });
    }

    /// Its listener never returns, like one that calls `System.exit`.
    @Configuration
    static class Exiting {
        private final CompletableFuture<Boolean> granted = new CompletableFuture<>();
        private final CompletableFuture<Boolean> exit = new CompletableFuture<>();

        @Bean
        static DefaultLifecycleProcessor lifecycleProcessor() {
            var processor = new DefaultLifecycleProcessor();
            processor.setTimeoutPerShutdownPhase(100);
            return processor;
        }

        @EventListener
        void onGranted(OnGrantedEvent event) {
            granted.complete(true);
            exit.join();
        }
    }

    @Test
    void aBlockedListenerDoesNotKeepTheApplicationFromEnding() {
        application()
                .withUserConfiguration(Exiting.class)
                .withPropertyValues("balsa.leader.role=exiting")
                .run(context -> {
                    var exiting = context.getBean(Exiting.class);
                    exiting.granted.get(60, SECONDS);
                    try {
                        CompletableFuture.runAsync(context::close).get(60, SECONDS);
                    } finally {
                        exiting.exit.complete(true);
                    }
                });
    }

    /// An application whose listener ignores the interrupt, as one in a JDBC call does.
    @Configuration
    static class Uninterruptible {
        private final CompletableFuture<Leadership> granted = new CompletableFuture<>();
        private final CompletableFuture<Void> revoked = new CompletableFuture<>();
        private final List<String> steps = new CopyOnWriteArrayList<>();

        @EventListener
        void onGranted(OnGrantedEvent event) {
            granted.complete((Leadership) event.getContext());
            revoked.orTimeout(20, SECONDS).join();
            steps.add("start");
        }

        @EventListener
        void onRevoked(OnRevokedEvent event) {
            steps.add("stop");
            revoked.complete(null);
        }
    }

    @Test
    void aListenerThatIgnoresItsInterruptIsFollowedByASecondRevocation() {
        application()
                .withUserConfiguration(Uninterruptible.class)
                .withPropertyValues("balsa.leader.role=slow")
                .run(context -> {
                    var slow = context.getBean(Uninterruptible.class);

                    var key = slow.granted.get(60, SECONDS).lock().key();
                    member.client().keys().delete(KeyRange.of(key));

                    slow.revoked.get();
                    Polling.until("the listener has returned", () -> slow.steps.size() >= 3);
                    assertThat(slow.steps).startsWith("stop", "start", "stop");
                });
    }

    /// An application whose listener does not exist before its first event.
    @Configuration
    static class WithLazyListener {
        private final CompletableFuture<String> role = new CompletableFuture<>();

        @Bean
        @Lazy
        ApplicationListener<OnGrantedEvent> listener() {
            return event -> role.complete(event.getRole());
        }
    }

    @Test
    void aLazyListenerReceivesItsEvent() {
        application()
                .withUserConfiguration(WithLazyListener.class)
                .withPropertyValues("balsa.leader.role=lazy")
                .run(context ->
                        assertThat(context.getBean(WithLazyListener.class).role.get(20, SECONDS))
                                .isEqualTo("lazy"));
    }

    /// An application with an embedded member.
    @Configuration
    static class WithMember {
        @Bean(destroyMethod = "")
        BalsaClient client() {
            return member.client();
        }
    }

    @Test
    void usesTheApplicationsOwnClient() {
        application()
                .withUserConfiguration(WithMember.class)
                .run(context ->
                        assertThat(context).getBean(BalsaClient.class).isSameAs(member.client()));
        assertThat(member.client().keys().text("b")).isEmpty();
    }
}
