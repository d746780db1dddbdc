package io.balsa.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.stream.Collectors.joining;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.client.ConnectionSecurity;
import io.balsa.client.Endpoint;
import io.balsa.client.KeyRange;
import io.balsa.client.admin.MemberStatus.Role;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The one cluster of real processes that every `mvn verify` starts. It is set up and restored with
/// the commands of the manual.
@Tag("smoke")
class SmokeIT {
    @RegisterExtension private final Cluster cluster = new Cluster();

    @Test
    void aSecuredClusterSurvivesItsLeaderAndIsRestoredFromASnapshot() throws Exception {
        run("tls", "init", "--dir=" + tls(), "m=127.0.0.1");
        var members = List.of(cluster.add(1), cluster.add(2), cluster.add(3));
        var peers = members.stream().map(MemberProcess::peerAddress).collect(joining(","));
        for (var member : members) {
            member.start(
                    as(member, "serve", "--exit-on-stdin-eof", "--expect=3", "--join=" + peers));
        }
        for (var member : members) {
            cluster.awaitLog(member, "ready to serve");
        }
        var snapshot = cluster.directory().resolve("saved.db").toString();
        asRoot("auth", "enable", "--create-root");

        long lastRevision;
        try (var client = connect()) {
            client.keys().put("before", "the failure");
            leader(client).kill();
            client.keys().put("after", "the failure");

            asRoot("snapshot", "save", snapshot);
            lastRevision = client.keys().put("unsaved", "value").origin().revision();
        }
        for (var member : members) {
            member.kill();
        }

        var restored = cluster.add(4);
        ShellCommand.run(as(restored, "restore", snapshot));
        restored.start(as(restored, "serve", "--exit-on-stdin-eof"));
        cluster.awaitLog(restored, "ready to serve");

        try (var client = connect()) {
            assertThat(client.keys().range(KeyRange.ALL).keyValues())
                    .extracting(each -> each.key().text() + " " + each.value().text())
                    .containsExactly("after the failure", "before the failure");
            assertThat(client.users().isEnabled()).isTrue();
            assertThat(client.keys().put("new", "value").origin().revision())
                    .isGreaterThan(lastRevision);
        }
    }

    private Path tls() {
        return cluster.directory().resolve("tls");
    }

    /// A command with the options of a member.
    private List<String> as(MemberProcess member, String... arguments) {
        var command = new ArrayList<>(MemberCommand.words());
        command.addAll(List.of(arguments));
        command.add("--name=m" + member.id());
        command.add("--tls-dir=" + tls().resolve("members/m"));
        command.add("--data-dir=" + member.dataDirectory());
        command.add("--listen-addr=" + member.peerAddress());
        command.add("--http-port=" + member.clientPort());
        return command;
    }

    private String asRoot(String... arguments) throws IOException {
        var command = new ArrayList<>(List.of(arguments));
        command.add("--tls-dir=" + tls().resolve("clients/root"));
        command.add("--endpoints=" + String.join(",", endpoints()));
        command.add("--timeout=%ds".formatted(Polling.TIMEOUT.toSeconds()));
        return run(command.toArray(String[]::new));
    }

    private static String run(String... arguments) throws IOException {
        var command = new ArrayList<>(MemberCommand.words());
        command.addAll(List.of(arguments));
        return ShellCommand.run(command);
    }

    private String[] endpoints() {
        return cluster.running().stream().map(MemberProcess::clientAddress).toArray(String[]::new);
    }

    private BalsaClient connect() {
        var root = tls().resolve("clients/root");
        var security =
                new ConnectionSecurity.Tls(
                        root.resolve("ca.pem"), root.resolve("cert.pem"), root.resolve("key.pem"));
        return BalsaClient.of(
                ClientOptions.of(endpoints()).withSecurity(security).withTimeout(Polling.TIMEOUT));
    }

    private MemberProcess leader(BalsaClient client) throws Exception {
        return Polling.until(
                "a leader",
                () ->
                        cluster.running().stream()
                                .filter(member ->
                                        client.admin()
                                                        .status(
                                                                Endpoint.parse(
                                                                        member.clientAddress()))
                                                        .role()
                                                == Role.LEADER)
                                .findAny());
    }
}
