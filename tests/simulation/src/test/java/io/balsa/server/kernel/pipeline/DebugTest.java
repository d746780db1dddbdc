package io.balsa.server.kernel.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.server.features.debug.DebugRequests;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.v1.CollectRequest;
import io.balsa.wire.v1.CollectResponse;
import io.balsa.wire.v1.CollectWithPasswordRequest;
import io.balsa.wire.v1.DebugServiceGrpc;
import io.balsa.wire.v1.DebugServiceGrpc.DebugServiceBlockingStub;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Who gets a member's diagnostics, and what they may cost.
class DebugTest {
    private static final CollectRequest NO_PROFILE = CollectRequest.getDefaultInstance();
    private static final CollectRequest MINUTE =
            CollectRequest.newBuilder().setProfileMs(60_000).build();

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();
    private final Map<String, byte[]> files = new HashMap<>(Map.of("log.txt", new byte[1]));

    private Map<String, byte[]> diagnostics(@Nullable Runnable profilePeriod) {
        if (profilePeriod != null) {
            profilePeriod.run();
        }
        return files;
    }

    private SimulatedServer diagnosed(SimulatedServer server) {
        server.diagnoseWith(this::diagnostics);
        members.restart(server);
        members.advance(Duration.ofSeconds(10));
        return server;
    }

    private DebugServiceBlockingStub debug(SimulatedServer server) {
        return DebugServiceGrpc.newBlockingStub(members.channel(server));
    }

    private CollectResponse collectAs(SimulatedServer server, String user, String password) {
        var request = CollectWithPasswordRequest.newBuilder().setUser(user).setPassword(password);
        return debug(server).collectWithPassword(request.build());
    }

    @Test
    void aSurvivorAcceptsOnlyThePasswordOfRoot() {
        var servers = members.three();
        var survivor = diagnosed(servers.getFirst());
        new Accounts(http, survivor).enable();
        servers.subList(1, 3).forEach(members::stopWithoutTransfer);
        members.await(() -> survivor.state().leader() == null);

        assertThat(collectAs(survivor, "root", "root").getFilesMap()).containsOnlyKeys("log.txt");
        Map.of("root", "wrong", "ann", "ann", "eve", "")
                .forEach((user, password) ->
                        assertThatThrownBy(() -> collectAs(survivor, user, password))
                                .hasMessageContaining("wrong user or password"));
        assertThatThrownBy(() -> debug(survivor).collect(NO_PROFILE))
                .hasMessageContaining("user name is empty");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFollowerCatchesUpBeforeItAcceptsAPasswordOrAToken(boolean byPassword) {
        var servers = members.three();
        servers.forEach(this::diagnosed);
        var follower = members.followers(servers).getFirst();
        var accounts = new Accounts(http, members.leader(servers)).enable();
        var token = accounts.token("root");
        members.advance(Duration.ofSeconds(1));
        members.separate(follower);
        var change = "{'name':'root','password':'new'}";
        assertThat(accounts.post(token, "/v3/auth/user/changepw", change)).startsWith("200");
        members.heal();

        if (byPassword) {
            assertThatThrownBy(() -> collectAs(follower, "root", "root"))
                    .hasMessageContaining("wrong user or password");
        } else {
            var byToken = debug(follower).withInterceptors(Accounts.sending(token));
            assertThatThrownBy(() -> byToken.collect(NO_PROFILE))
                    .hasMessageContaining("invalid auth token");
        }
    }

    @Test
    void aLeaderThatHasJustLostItsQuorumWaitsOnlyASecond() {
        var servers = members.three();
        servers.forEach(this::diagnosed);
        var leader = members.leader(servers);
        new Accounts(http, leader).enable();
        members.separate(leader);

        var start = members.now();
        assertThat(collectAs(leader, "root", "root").getFilesMap()).containsOnlyKeys("log.txt");
        assertThat(members.now().minus(start)).isLessThan(Duration.ofMillis(1_500));
    }

    @Test
    void aPasswordDoesNotReplaceTheAdminTokenWhileAuthenticationIsDisabled() {
        var server = members.alone();
        new Accounts(http, server).enable();
        var root = new Accounts(http, server);
        assertThat(root.post(root.token("root"), "/v3/auth/disable", "{}")).startsWith("200");

        assertThatThrownBy(() -> collectAs(server, "root", "root"))
                .hasMessageContaining("FAILED_PRECONDITION");
    }

    @Test
    void aMemberThatHasNotCaughtUpAcceptsOnlyTheAdminToken() {
        var servers = members.three();
        var server = servers.getFirst();
        var root = new Accounts(http, server).enable().token("root");
        servers.forEach(members::stopWithoutTransfer);
        server.diagnoseWith(this::diagnostics);
        members.cluster().setAdminToken("the-admin-token-1");
        server.start();

        var byToken = debug(server).withInterceptors(Accounts.sending("the-admin-token-1"));
        assertThat(byToken.collect(NO_PROFILE).getFilesMap()).containsOnlyKeys("log.txt");
        var byLogin = debug(server).withInterceptors(Accounts.sending(root));
        assertThatThrownBy(() -> byLogin.collect(NO_PROFILE)).hasMessageContaining("leader");
        assertThatThrownBy(() -> collectAs(server, "root", "root")).hasMessageContaining("leader");
    }

    @Test
    void servesOneCallerAtATimeAndStopsTheProfileOfOneThatLeaves() {
        var server = diagnosed(members.alone());
        var first = DebugServiceGrpc.newFutureStub(members.channel(server)).collect(MINUTE);
        members.advance(Duration.ofSeconds(1));
        assertThatThrownBy(() -> debug(server).collect(NO_PROFILE))
                .hasMessageContaining("already collecting");

        first.cancel(true);
        members.advance(Duration.ofSeconds(1));

        var start = members.now();
        var _ = debug(server).collect(MINUTE);
        assertThat(members.now().minus(start).toSeconds()).isEqualTo(60);
    }

    @Test
    void boundsTheDurationAndTheSize() {
        files.put("profile.jfr", new byte[DebugRequests.BYTES_MAX]);
        var debug = debug(diagnosed(members.alone()));

        assertThatThrownBy(() -> debug.collect(MINUTE.toBuilder().setProfileMs(-1).build()))
                .hasMessageContaining("at most 60 s");
        assertThat(debug.collect(NO_PROFILE).getFilesMap())
                .containsOnlyKeys("log.txt", "profile.jfr.too-large");
    }
}
