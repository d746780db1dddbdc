package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.client.ClientOptions.Login;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthenticateRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/// `auth.root_password_file`.
class RootPasswordTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    @TempDir private Path directory;

    @Test
    void aNewClusterServesNoAnonymousClientAtAnyTime() throws IOException {
        var settings = VirtualMembers.settingsOfThree(withPassword("secret\n"));
        var three = settings.stream().map(members::start).toList();
        var anonymous = members.client().javaClient(ClientOptions.of(three.getFirst().address()));

        var early = anonymous.asyncKeys().put("a", "anonymous");

        assertThatThrownBy(() -> members.await(early)).hasMessageContaining("user name is empty");
        var root = root(three.getLast().address(), "secret");
        assertThat(members.await(root.asyncKeys().put("a", "1")).origin().revision()).isEqualTo(2);
    }

    @Test
    void aRestartAppliesAChangedPassword() throws IOException {
        var member = members.alone(withPassword("old"));
        members.await(root(member.address(), "old").asyncKeys().put("a", "1"));

        member.configure(VirtualMembers.settings(1, 1, withPassword("new")));
        members.restart(member);
        members.advance(Duration.ofSeconds(10));

        members.await(root(member.address(), "new").asyncKeys().put("a", "2"));
        assertThatThrownBy(() -> members.await(root(member.address(), "old").asyncKeys().get("a")))
                .hasMessageContaining("authentication failed");
    }

    @Test
    void aRestartWithTheSamePasswordChangesNothing() throws IOException {
        var member = members.alone(withPassword("secret"));
        members.await(root(member.address(), "secret").asyncKeys().put("a", "1"));
        var before = member.running().kernel().store().auth().revision();

        members.restart(member);
        members.advance(Duration.ofSeconds(10));

        assertThat(member.running().kernel().store().auth().revision()).isEqualTo(before);
    }

    @Test
    void theFirstLoginWorksOnceTheMemberIsReady() throws IOException {
        var member = members.start(VirtualMembers.settings(1, 1, withPassword("secret")));

        members.runUntil(
                () -> member.isUp() && member.running().kernel().probes().readiness().isReady());

        var login = AuthenticateRequest.newBuilder().setName("root").setPassword("secret").build();
        var response = AuthGrpc.newBlockingStub(members.channel(member)).authenticate(login);
        assertThat(response.getToken()).isNotEmpty();
    }

    @Test
    void onlyThePasswordInitializesAnEmptyMember() throws IOException {
        var http = members.http();
        var settings = VirtualMembers.settings(1, 1, withPassword("secret"));
        settings.put("cluster.bootstrap", "false");
        var member = members.start(settings);

        assertThat(http.post(member, "/admin/init", "{}")).startsWith("401");
        assertThat(http.post(member, "/init", "", "authorization", "Bearer guess"))
                .startsWith("401");
        assertThat(http.post(member, "/init", "", "authorization", "Bearer secret"))
                .startsWith("200");
    }

    private Map<String, String> withPassword(String password) throws IOException {
        var file = Files.writeString(directory.resolve("password"), password);
        return Map.of("auth.root_password_file", file.toString());
    }

    private BalsaClient root(String address, String password) {
        return members.client()
                .javaClient(ClientOptions.of(address).withLogin(new Login("root", password)));
    }
}
