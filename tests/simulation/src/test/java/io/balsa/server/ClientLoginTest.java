package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.AdminToken;
import io.balsa.client.BalsaClient;
import io.balsa.client.BalsaClient.ConnectionState;
import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions;
import io.balsa.client.ClientOptions.Login;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;
import io.balsa.client.KeyChanges;
import io.balsa.client.KeyRange;
import io.balsa.client.WatchQuery;
import io.balsa.client.users.Permission;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.ArrayList;

/// A Java client that has a password keeps working while authentication is enabled and disabled.
class ClientLoginTest {
    private static final String ADMIN_TOKEN = "the-admin-token-of-this-test";
    private static final Login ROOT = new Login("root", "secret");

    @RegisterExtension final VirtualMembers members = new VirtualMembers();
    @RegisterExtension final VirtualMembers other = new VirtualMembers(2);

    private ClientOptions options;
    private BalsaClient client;

    @BeforeEach
    void addRoot() {
        members.cluster().setAdminToken(ADMIN_TOKEN);
        options = ClientOptions.of(members.alone().address()).withLogin(ROOT);
        client = members.client().javaClient(options.withAdminToken(new AdminToken(ADMIN_TOKEN)));
        members.await(client.asyncUsers().add(ROOT));
        members.await(client.asyncUsers().grantRole("root", "root"));
    }

    @Test
    void theStatusAndTheHealthNeedNoLoginWhichNeedsAQuorum() {
        var survivor = Endpoint.parse(other.withoutAQuorum().address());
        var admin =
                other.client()
                        .javaClient(ClientOptions.of(survivor.toString()).withLogin(ROOT))
                        .asyncAdmin();

        assertThat(other.await(admin.status(survivor)).hasLeader()).isFalse();
        assertThat(other.await(admin.health(survivor)).problems())
                .anyMatch(problem -> problem.kind().equals("NO_LEADER"));
    }

    @Test
    void anEmptyUserNameIsNotMistakenForAMissingToken() {
        assertThatThrownBy(() -> members.await(client.asyncUsers().addWithoutPassword("")))
                .isInstanceOf(CallFailure.class)
                .hasMessageEndingWith("user name is empty");
    }

    @Test
    void aReadWithoutALoginIsUnauthenticated() {
        members.await(client.asyncUsers().enable());
        var anonymous = members.client().javaClient(options.withLogin(null)).asyncKeys();

        assertThatThrownBy(() -> members.await(anonymous.get("a")))
                .isInstanceOfSatisfying(
                        CallFailure.class,
                        failure ->
                                assertThat(failure.reason())
                                        .isEqualTo(FailureReason.UNAUTHENTICATED));
    }

    @Test
    void aWriteIsRetriedWhenAuthenticationIsEnabledAfterItsLogin() {
        var writer = members.cluster().newClient("the writer");
        var calls = new ArrayList<String>();
        members.cluster()
                .clientNetwork()
                .observe(call -> {
                    calls.add(call.method());
                    return null;
                });
        var put = writer.javaClient(options).asyncKeys().put("a", "1");
        members.runUntil(() -> calls.contains("etcdserverpb.Auth/Authenticate"));
        writer.process().control().pause();
        members.advance(Duration.ofMillis(50));

        members.await(client.asyncUsers().enable());
        writer.process().control().resume();

        assertThat(members.await(put).origin().revision()).isEqualTo(2);
    }

    @Test
    void aWatchWithAnObsoleteTokenContinuesWhenAuthenticationIsEnabledAgain() {
        var watcher = members.client().javaClient(options).asyncKeys();
        members.await(client.asyncUsers().enable());
        members.await(watcher.get("a"));
        members.await(client.asyncUsers().rotateTokenKey());
        members.await(client.asyncUsers().disable());
        var seen = new ArrayList<KeyChanges>();
        var _ = watcher.watch(WatchQuery.of(KeyRange.of("a")), seen::add);
        members.advance(Duration.ofSeconds(1));

        members.await(client.asyncUsers().enable());
        members.await(client.asyncKeys().put("a", "1"));
        members.advance(Duration.ofSeconds(1));

        assertThat(seen).anySatisfy(changes -> assertThat(changes.changes()).hasSize(1));
    }

    @Test
    void aWatchWithoutPermissionFailsAloneAndAnExpiredTokenFailsNone() {
        var reader = new Login("reader", "word");
        var users = client.asyncUsers();
        members.await(users.add(reader));
        members.await(users.addRole("read"));
        members.await(users.grant("read", Permission.Type.READ, KeyRange.of("a")));
        members.await(users.grantRole("reader", "read"));
        members.await(users.enable());
        var watcher = members.client().javaClient(options.withLogin(reader));
        var states = new ArrayList<ConnectionState>();
        watcher.connection().onChange(states::add);
        var keys = watcher.asyncKeys();
        var seen = new ArrayList<KeyChanges>();
        keys.watch(WatchQuery.of(KeyRange.of("a")).from(1), seen::add);

        var denied = keys.watch(WatchQuery.of(KeyRange.of("b")), seen::add);
        members.advance(Duration.ofMinutes(11));
        keys.watch(WatchQuery.of(KeyRange.of("a")).from(1), seen::add);
        members.await(client.asyncKeys().put("a", "1"));
        members.advance(Duration.ofSeconds(1));

        assertThatThrownBy(() -> members.await(denied.end()))
                .isInstanceOfSatisfying(
                        CallFailure.class,
                        failure ->
                                assertThat(failure.reason())
                                        .isEqualTo(FailureReason.PERMISSION_DENIED));
        assertThat(seen).filteredOn(batch -> !batch.changes().isEmpty()).hasSize(2);
        assertThat(states).containsExactly(ConnectionState.CONNECTING, ConnectionState.CONNECTED);
    }

    @Test
    void theAdminTokenCountsAgainWhenAuthenticationIsDisabled() {
        members.await(client.asyncUsers().enable());
        members.await(client.asyncUsers().disable());

        assertThat(members.await(client.asyncUsers().list())).containsExactly("root");
    }

    @Test
    void aMissingAdminTokenIsStillReported() {
        var withoutToken = members.client().javaClient(options);
        members.await(client.asyncUsers().enable());
        members.await(withoutToken.asyncUsers().disable());

        assertThatThrownBy(() -> members.await(withoutToken.asyncUsers().list()))
                .isInstanceOfSatisfying(
                        CallFailure.class,
                        failure ->
                                assertThat(failure.reason())
                                        .isEqualTo(FailureReason.UNAUTHENTICATED));
    }
}
