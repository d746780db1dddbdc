package io.balsa.server.features.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.server.Server;
import io.balsa.server.TestHttpClient;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// The console with several members, with users, and with other settings.
@Order(2) // Slow classes start first.
class ConsoleMembersIT {
    @RegisterExtension static final Browser BROWSER = new Browser();

    @RegisterExtension final TestCluster members = new TestCluster();

    @RegisterExtension final TestHttpClient http = new TestHttpClient();

    private static BrowserPage open(Server server, String view) throws Exception {
        return BROWSER.open(TestCluster.uri(server, "/console/#/" + view));
    }

    @Test
    void showsTheClustersVerdictBehindAProxyThatReachesOneMember() throws Exception {
        var servers = members.three();
        var leader = TestCluster.leader(servers);
        var followers = servers.stream().filter(server -> !server.equals(leader)).toList();
        http.post(leader, "/kv/motd", "still readable");
        try (var proxy = new ReverseProxy(TestCluster.uri(followers.getFirst(), "/"))) {
            var page = BROWSER.open(URI.create("about:blank"));
            page.block(servers.stream().map(server -> TestCluster.uri(server, "/")).toList());
            page.go(proxy.uri("/console/"));
            page.awaitText("The cluster is healthy. It tolerates the failure of one member.");
            page.awaitCount(".node.good", 3);

            leader.close();
            page.awaitText("The cluster is degraded. It tolerates no member failure.");
            page.awaitText("Member %s is unreachable at".formatted(leader.state().member()));
            page.awaitText("was elected leader in term");

            followers.getLast().close();
            page.awaitText("The cluster is unavailable, as far as");
            page.awaitCount(".node.bad", 2);
            page.press("Keys");
            page.press("motd");
            page.awaitText("still readable");
            page.awaitText("What you see is its local state");

            page.press("Overview");
            proxy.interrupt();
            page.awaitText("The health of the cluster is unknown.");
            assertThat(page.errors()).isEmpty();
        }
    }

    @Test
    void showsSinceWhenTheBackupIsVerified(@TempDir Path backups) throws Exception {
        var begun = Instant.now().getEpochSecond();
        var server =
                members.alone(
                        Map.of("backup.url", backups.toString(), "backup.interval_secs", "1"));
        http.post(server, "/kv/motd", "backed up");

        open(server, "backups").await("/verified since .*\\d\\d:\\d\\d/.test(text())");
        var metric =
                http.get(server, "/metrics")
                        .lines()
                        .filter(line -> line.matches("\\w*backup_checked_timestamp_seconds.*"))
                        .findFirst()
                        .orElseThrow();
        assertThat(Double.parseDouble(metric.substring(metric.lastIndexOf(' '))))
                .isBetween(begun - 1.0, Instant.now().getEpochSecond() + 1.0);
    }

    @Test
    void changesMembership() throws Exception {
        var servers = members.three();
        var leader = TestCluster.leader(servers);
        var page = open(leader, "members");
        page.awaitCount("tbody tr", 3);
        var next = leader.state().member().value() == 3 ? 2 : 3;
        page.press("Make leader " + next);
        page.press("Make leader");
        TestCluster.await(() -> leaderOf(servers) == next);

        page.press("Remove " + leader.state().member());
        page.awaitText("Its id can never be reused.");
        page.press("Remove");
        TestCluster.await(() -> servers.get(next - 1).state().membership().members().size() == 2);
        page.awaitText("was removed from its cluster.");
        page.awaitText("Continue at " + servers.get(next - 1).clientAddress());
    }

    /// When the third member is added, the membership is no longer the initial one.
    @Test
    void addsMembersThatJoinWithTheCommandItShows() throws Exception {
        var addresses = FreePorts.choose(3).stream().map(port -> "127.0.0.1:" + port).toList();
        var first =
                members.alone(Map.of("cluster.name", "blue", "node.listen_addr", addresses.get(0)));
        var page = open(first, "members");
        var _ = addLearner(page, addresses.get(1));
        page.press("Promote 2");
        page.press("Promote");
        page.await("document.querySelector('dialog .failure')"); // It has not started.
        page.press("Cancel");

        var third = start(addLearner(page, addresses.get(2)));
        TestCluster.await(() -> third.state().appliedIndex() == first.state().lastEntry().index());
        page.press("Promote 3");
        // The leader rejects this until it knows that the member has caught up.
        page.press("Promote");
        page.await("(named('Promote')?.click(), !document.querySelector('dialog'))");

        TestCluster.await(() -> third.state().membership().isVoter(third.state().member()));
        assertThat(page.errors()).isEmpty();
    }

    /// Returns the command that starts it.
    private static String addLearner(BrowserPage page, String address) throws Exception {
        page.press("Add a member");
        page.fill("Peer address", address);
        page.evaluate("document.querySelector('dialog input[type=checkbox]').click()");
        page.press("Add");
        page.awaitText("balsa serve");
        var command = page.evaluate("document.querySelector('dialog pre').textContent").asString();
        page.press("Done");
        return command;
    }

    private Server start(String command) throws Exception {
        var settings = new HashMap<>(TestCluster.settings(members.directory()));
        settings.remove("cluster.bootstrap");
        var options =
                command.replace("--name ", "--set node.name=")
                        .replace("--join ", "--set cluster.join_addrs=")
                        .replace("--listen-addr ", "--set node.listen_addr=");
        Pattern.compile("--set ([^=]+)=(\\S+)")
                .matcher(options)
                .results()
                .forEach(option -> settings.put(option.group(1), option.group(2)));
        return members.start(settings);
    }

    private static long leaderOf(List<Server> servers) {
        var leader = servers.getFirst().state().leader();
        return leader == null ? 0 : leader.value();
    }

    @Test
    void requiresALoginAndShowsPermissions() throws Exception {
        var server = members.alone();
        var page = open(server, "access");
        page.press("Add a user");
        page.fill("Name", "root");
        page.fill("Password", "secret");
        page.press("Add");
        page.press("Add a role …");
        page.press("Grant");
        page.awaitText("Check permissions");
        page.press("Enable authentication");
        page.press("Enable");
        page.awaitText("This cluster requires authentication.");

        page.fill("User", "root");
        page.fill("Password", "wrong");
        page.press("Log in");
        page.awaitText("authentication failed");
        page.fill("Password", "secret");
        page.key("Enter");
        page.awaitText("requests require a user whose roles permit them.");
        page.fill("Key", "any/key");
        page.awaitText("via the role root");
        page.press("Log out");
        page.awaitText("This cluster requires authentication.");

        page.fill("User", "root");
        page.fill("Password", "secret");
        page.press("Log in");
        page.press("Disable authentication");
        page.press("Disable");
        page.awaitText("anyone who can reach a member can read and write everything.");
        assertThat(http.post(server, "/v3/kv/put", "{'key':'YQ=='}")).startsWith("200 ");
        assertThat(page.errors()).isEmpty();
    }

    @Test
    void changesRolesAndUsersAndLinksToAPermissionCheck() throws Exception {
        var server = members.alone();
        addUsers(server, "ann", "zoë");
        var page = open(server, "access");
        page.press("Add a role");
        page.fill("Name", "app");
        confirm(page, "Add", "balsa role add app");
        page.press("Grant permission …");
        page.fill("Key prefix", "app/");
        confirm(page, "Grant", "balsa role grant-permission --access read --prefix app app/");
        page.press("Add a role …");
        confirm(page, "Grant", "balsa user grant-role 'zoë' app");
        page.awaitCount(".tag", 2);
        page.choose("User", "zoë");
        page.fill("Key", "app/a");
        page.awaitText("None of the user’s roles permits it.");
        page.choose("Access type", "read");
        page.awaitText("via the role app");
        BROWSER.open(page.link()).awaitText("via the role app");

        page.press("Revoke");
        confirm(page, "Revoke", "balsa role revoke-permission --prefix app app/");
        page.awaitText("None of the user’s roles permits it.");
        page.press("Revoke app");
        confirm(page, "Revoke", "balsa user revoke-role 'zoë' app");
        page.awaitCount(".tag", 0);
        page.press("Delete");
        confirm(page, "Delete", "balsa role delete app");
        page.awaitCount("table", 1);
        page.press("Delete");
        confirm(page, "Delete", "balsa user delete 'zoë'");

        assertThat(http.postJson(server, "/v3/auth/user/list", "{}").get("users"))
                .hasToString("[\"ann\"]");
        assertThat(page.errors()).isEmpty();
    }

    /// Confirms the dialog that shows this command.
    private static void confirm(BrowserPage page, String verb, String command) throws Exception {
        page.await(
                "document.querySelector('dialog[open] code').textContent === "
                        + BrowserPage.literal(command));
        page.press(verb);
        page.awaitCount("dialog", 0);
    }

    private void addUsers(Server server, String... names) throws Exception {
        for (var name : names) {
            var user = "{'name':'%s','options':{'no_password':true}}".formatted(name);
            var _ = http.postJson(server, "/v3/auth/user/add", user);
        }
    }

    /// While the page is in use, it renews an expired token. A password change invalidates all
    /// tokens, even if the password is the same.
    @Test
    void requiresANewLoginAfterHalfAnHourOfInactivity() throws Exception {
        var server = members.alone();
        for (var call :
                List.of(
                        "user/add {'name':'root','password':'secret'}",
                        "user/grant {'user':'root','role':'root'}",
                        "enable {}")) {
            var text = call.split(" ", 2);
            var _ = http.postJson(server, "/v3/auth/" + text[0], text[1]);
        }
        var endTokens =
                "import(document.scripts[0].src.replace('main.js', 'api.js')).then(api =>"
                        + " api.change('auth/user/changepw', {name: 'root', password: 'secret'}))"
                        + ".then(reply => reply.header.revision)";
        var page = open(server, "storage");
        page.fill("User", "root");
        page.fill("Password", "secret");
        page.press("Log in");
        page.awaitText("Keys by prefix");

        assertThat(page.evaluate(endTokens).asString()).isEqualTo("1");
        page.press("Access");
        page.awaitText("requests require a user whose roles permit them.");

        page.evaluate("Date.now = (now => () => now() + 31 * 60_000)(Date.now)");
        page.awaitText("This cluster requires authentication.");
        assertThat(page.evaluate("JSON.stringify(sessionStorage)").asString())
                .doesNotContain("token");
    }

    @Test
    void offersUsersOnlyWhatTheirRolesPermit() throws Exception {
        var server = members.alone();
        http.post(server, "/kv/app%2Fa", "seen");
        var keys = "{'key':'YXBwLw==','range_end':'YXBwMA=='}"; // Those that begin with app/.
        for (var call :
                List.of(
                        "user/add {'name':'root','password':'secret'}",
                        "user/grant {'user':'root','role':'root'}",
                        "user/add {'name':'alice','password':'secret'}",
                        "role/add {'name':'app'}",
                        "role/grant {'name':'app','perm':%s}".formatted(keys),
                        "user/grant {'user':'alice','role':'app'}",
                        "enable {}")) {
            var text = call.split(" ", 2);
            var _ = http.postJson(server, "/v3/auth/" + text[0], text[1]);
        }
        var page = open(server, "keys");
        page.fill("User", "alice");
        page.fill("Password", "secret");
        page.press("Log in");
        page.awaitText("Your roles grant access to these keys:");
        page.press("app/");
        page.press("a");
        page.awaitText("seen");
        page.await("!named('Edit') && !named('New key') && !named('Audit') && !named('Storage')");
        for (var view :
                List.of(
                        "History Since revision",
                        "Watch Live",
                        "Services None among the keys that you may read",
                        "Access Your permissions",
                        "Members leader")) {
            var texts = view.split(" ", 2);
            page.press(texts[0]);
            page.awaitText(texts[1]);
            page.awaitCount(".failure", 0);
        }
        assertThat(page.errors()).isEmpty();
    }

    @Test
    void showsTheSpanThatTheBackupCanRestore() throws Exception {
        var url = members.directory().toString();
        var server = members.alone(Map.of("backup.url", url, "backup.interval_secs", "1"));
        http.post(server, "/kv/a", "1");
        var page = open(server, "backups");

        page.awaitText("Restorable span");
        page.await("/Latest revision\\s+2\\b/.test(text())");
        assertThat(page.errors()).isEmpty();
    }

    @Test
    void offersNoChangesIfItIsReadOnly() throws Exception {
        var server = members.alone(Map.of("console.mode", "read-only"));
        http.post(server, "/kv/a", "1");
        var page = open(server, "keys?key=a");
        page.awaitText("Version");
        page.await("!named('New key') && !named('Edit') && !named('Delete')");
        page.press("Members");
        page.awaitText("The cluster is healthy.");

        assertThat(page.evaluate("Boolean(named('Add a member') || named('Remove 1'))").asBoolean())
                .isFalse();
    }
}
