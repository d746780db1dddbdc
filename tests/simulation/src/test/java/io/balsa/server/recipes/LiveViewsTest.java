package io.balsa.server.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.client.KeyChanges;
import io.balsa.client.KeyFollower;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyValue;
import io.balsa.client.recipes.ConfigurationValues;
import io.balsa.client.recipes.LiveView;
import io.balsa.client.recipes.Recipes;
import io.balsa.client.recipes.Registration;
import io.balsa.client.recipes.ServiceInstance;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.RequestProxy;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.WatchGrpc;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// The Java client's caches, settings, service lists and registrations.
class LiveViewsTest {
    private static final Duration TTL = Duration.ofSeconds(15);
    private static final Duration MOMENT = Duration.ofMillis(100);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();
    private final SimulatedServer member = members.alone();
    private final BalsaClient client =
            members.client().javaClient(ClientOptions.of(member.address()));
    private final Recipes recipes = client.recipes().withTtl(TTL);

    /// Each shows the keys under `a/web/`.
    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    enum View {
        CACHE(recipes -> recipes.cacheAsync("a/web/")),
        CONFIGURATION(recipes -> recipes.configurationAsync("a/web/", it -> it.revision())),
        SERVICES(recipes -> recipes.registry("a").discoverAsync("web")),
        LEADER(recipes -> recipes.election("a/web").observeAsync());

        private final Function<Recipes, CompletableFuture<? extends LiveView<?>>> opening;

        View(Function<Recipes, CompletableFuture<? extends LiveView<?>>> opening) {
            this.opening = opening;
        }
    }

    private LiveView<?> open(View view) {
        return members.await(view.opening.apply(recipes));
    }

    private void put(String key, String value) {
        members.await(client.asyncKeys().put(key, value));
        members.advance(MOMENT);
    }

    private Registration register(String registry, String service, BooleanSupplier isHealthy) {
        return members.await(
                recipes.registry(registry).registerAsync(service, "here", Map.of(), isHealthy));
    }

    @ParameterizedTest
    @EnumSource
    void aListenerThatThrowsIsLoggedAndFreezesNothing(View kind) {
        var view = open(kind);
        var seen = new ArrayList<>();
        view.onChange(state -> {
            seen.add(state);
            throw new IllegalStateException("a bug");
        });
        members.advance(MOMENT);

        if (kind == View.LEADER) {
            members.await(recipes.election("a/web").campaignAsync("me"));
        } else {
            register("a", "web", () -> true);
        }
        members.advance(MOMENT);

        assertThat(seen).hasSize(2);
        assertThat(members.client().loggedFailures()).hasSize(2);
        assertThat(view.isCurrent()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aViewSaysWhetherItIsCurrent(View kind) {
        var view = open(kind);
        var reports = new ArrayList<Boolean>();
        view.freshness().onChange(reports::add);
        for (var i = 0; i < 10; i++) {
            put("elsewhere", "");
            members.advance(Duration.ofSeconds(2));
        }

        member.running().process().control().pause();
        members.advance(LiveView.LAG_MAX.plusSeconds(1));
        assertThat(view.isCurrent()).isFalse();
        member.running().process().control().resume();
        members.advance(Duration.ofSeconds(5));
        assertThat(view.isCurrent()).isTrue();
        view.close();
        members.advance(Duration.ofSeconds(1));

        assertThat(reports).containsExactly(true, false, true, false);
    }

    @Test
    void aViewIsNotCurrentWhenItsProcessResumes() {
        var view = open(View.CACHE);

        members.client().process().control().pause();
        members.advance(LiveView.LAG_MAX.plus(MOMENT));

        assertThat(view.isCurrent()).isFalse();
    }

    @Test
    void aViewIsNotCurrentWhileOnlyItsWatchIsStuck() {
        var proxy = new RequestProxy(members.client());
        proxy.hold(WatchGrpc.getWatchMethod());
        var cache =
                members.await(
                        proxy.client(ClientOptions.of(member.address()))
                                .recipes()
                                .cacheAsync("a/"));

        put("a/1", "");
        members.advance(LiveView.LAG_MAX);

        assertThat(cache.isCurrent()).isFalse();
    }

    @Test
    void aFollowerThatItsCallerNoLongerWaitsForIsClosed() {
        var seen = new ArrayList<KeyChanges>();
        var listener =
                new KeyFollower.Listener() {
                    @Override
                    public void onSnapshot(List<KeyValue> keyValues, long revision) {}

                    @Override
                    public void onChanges(KeyChanges changes) {
                        seen.add(changes);
                    }
                };

        client.asyncKeys().follow(KeyRange.ALL, listener).cancel(false);
        members.advance(MOMENT);
        put("a", "");

        assertThat(seen).isEmpty();
    }

    @Test
    void theCallerOfARegistrationDoesNotRunItsHealthCheck() {
        var checks = new ArrayList<Boolean>();

        var _ = recipes.registry("a").registerAsync("web", "", Map.of(), () -> checks.add(true));

        assertThat(checks).isEmpty();
    }

    private static long size(ConfigurationValues settings) {
        var size = settings.number("size", 0);
        if (size < 0) {
            throw new AssertionError("negative");
        }
        return size;
    }

    @Test
    void settingsThatWereNotAppliedAreNotCurrent() {
        var settings = members.await(recipes.configurationAsync("a/", LiveViewsTest::size));

        for (var invalid : List.of("large", "-1")) {
            put("a/size", invalid);
            assertThat(settings.isCurrent()).isFalse();
        }
        put("a/size", "7");

        assertThat(settings.current()).isEqualTo(7);
        assertThat(settings.isCurrent()).isTrue();
    }

    @Test
    void aViewShowsOnlyItsOwnKindOfKeys() {
        var settings = members.await(recipes.configurationAsync("b/", ConfigurationValues::values));
        var services = members.await(recipes.registry("a").discoverAsync("web"));
        var leader = members.await(recipes.election("a/web").observeAsync());

        put("a/web/size", "7");
        put("a/web/static", "{\"Addr\":\"there\"}");
        register("a/web", "admin", () -> true);
        register("a", "web", () -> true);
        members.await(recipes.locks("a/web/1", "b", "b/c").acquireAsync());
        members.await(recipes.election("a/web").campaignAsync("me"));
        put("b/size", "7");

        assertThat(settings.current()).containsOnlyKeys("size");
        assertThat(services.all())
                .extracting(ServiceInstance::address)
                .containsExactlyInAnyOrder("here", "there");
        assertThat(leader.current().map(KeyValue::text)).contains("me");
    }

    @Test
    void anInstanceIsFoundOnlyWhileItIsHealthy() {
        var isHealthy = new AtomicBoolean();
        var found = members.await(recipes.registry("a").discoverAsync("web"));
        var instance = register("a", "web", isHealthy::get).instance();

        for (var health : List.of(false, true, false, true)) {
            isHealthy.set(health);
            members.advance(TTL.dividedBy(3).plus(MOMENT));
            assertThat(found.all()).isEqualTo(health ? List.of(instance) : List.of());
        }
    }

    /// As after a long pause of the process.
    @Test
    void anInstanceWhoseLeaseIsRevokedRegistersWithANewOne() {
        var found = members.await(recipes.registry("a").discoverAsync("web"));
        var instance = register("a", "web", () -> true).instance();
        var lease = members.await(client.asyncLeases().list()).getFirst();

        members.await(client.asyncLeases().revoke(lease));
        members.advance(MOMENT);
        assertThat(found.all()).isEmpty();
        members.advance(TTL.dividedBy(3));

        assertThat(found.all()).containsExactly(instance);
        assertThat(members.await(client.asyncLeases().list())).hasSize(1).doesNotContain(lease);
    }

    @Test
    void aDeletedRegistrationIsReportedAndComesBack() {
        var registration = register("a", "web", () -> true);
        var reports = new ArrayList<Boolean>();
        registration.onChange(reports::add);

        members.await(client.asyncKeys().delete(KeyRange.startingWith("a/")));
        members.advance(MOMENT);
        assertThat(registration.isRegistered()).isFalse();
        members.advance(TTL);

        assertThat(reports).containsExactly(true, false, true);
        assertThat(members.await(recipes.registry("a").discoverAsync("web")).all()).hasSize(1);
    }

    /// Time passes within the check, as it would on other threads.
    @Test
    void aHealthCheckThatHangsDeregisters() {
        var registered = new CompletableFuture<Registration>();
        var whileHanging = new CompletableFuture<Boolean>();
        registered.complete(
                register(
                        "a",
                        "web",
                        () -> {
                            if (registered.isDone() && !whileHanging.isDone()) {
                                members.advance(TTL.plus(MOMENT));
                                whileHanging.complete(registered.join().isRegistered());
                            }
                            return true;
                        }));

        assertThat(members.await(whileHanging)).isFalse();
    }
}
