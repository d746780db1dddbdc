package io.balsa.server.features.console;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;

import io.balsa.kv.store.model.Bytes;
import io.balsa.server.TestHttpClient;
import io.balsa.testkit.TestCluster;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.TxnRequest;

import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import tools.jackson.databind.JsonNode;

import java.io.FileFilter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/// What the console shows of one member, and changes in it.
@Order(1) // The slowest class starts first.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleIT {
    /// The page must never interpret stored data as HTML.
    private static final String HOSTILE = "<img src=x onerror=alert(1)>";

    private static final String PARTS_OF_PAGE =
            "document.querySelectorAll('main img, main script').length";

    @RegisterExtension static final Browser BROWSER = new Browser();

    @RegisterExtension
    static final OneMember MEMBER = new OneMember(Map.of("limits.txn_operations_max", "5000"));

    @RegisterExtension final TestHttpClient http = new TestHttpClient();

    private static BrowserPage open(String view) throws Exception {
        return BROWSER.open(TestCluster.uri(MEMBER.server(), "/console/#/" + view));
    }

    /// Calls etcd's API.
    private JsonNode call(String name, String body) throws Exception {
        return http.postJson(MEMBER.server(), "/v3/" + name, body);
    }

    private void put(String key, String value) throws Exception {
        put(Bytes.of(key), Bytes.of(value));
    }

    private void put(Bytes key, Bytes value) throws Exception {
        call("kv/put", "{'key':'%s','value':'%s'}".formatted(base64(key), base64(value)));
    }

    /// Uses gRPC, because JSON would take much longer.
    private static void putMany(IntFunction<String> key, int count) {
        var keys = KVGrpc.newBlockingStub(MEMBER.channel());
        for (var first = 0; first < count; first += 5_000) {
            var puts = TxnRequest.newBuilder();
            for (var number = first; number < Math.min(count, first + 5_000); number++) {
                puts.addSuccessBuilder()
                        .getRequestPutBuilder()
                        .setKey(ByteString.copyFromUtf8(key.apply(number)));
            }
            var _ = keys.txn(puts.build());
        }
    }

    private String value(String key) throws Exception {
        var found = call("kv/range", "{'key':'%s'}".formatted(base64(Bytes.of(key))));
        return new String(found.at("/kvs/0/value").binaryValue(), UTF_8);
    }

    /// Writes a key that a lease of ten minutes holds.
    private void register(String key, String value) throws Exception {
        var lease = call("lease/grant", "{'TTL':600}").get("ID").asString();
        call(
                "kv/put",
                "{'key':'%s','value':'%s','lease':'%s'}"
                        .formatted(base64(Bytes.of(key)), base64(Bytes.of(value)), lease));
    }

    private void campaign(String name, String value) throws Exception {
        var lease = call("lease/grant", "{'TTL':600}").get("ID").asString();
        call(
                "election/campaign",
                "{'name':'%s','lease':'%s','value':'%s'}"
                        .formatted(base64(Bytes.of(name)), lease, base64(Bytes.of(value))));
    }

    private static String base64(Bytes bytes) {
        return Base64.getEncoder().encodeToString(bytes.toArray());
    }

    /// The page should load quickly over a slow link. The charts are the largest view.
    @Test
    void drawsChartsWithFewBytesAndNoOtherMachine() throws Exception {
        var page = BROWSER.open(URI.create("about:blank"));
        page.clearCache();
        page.go(TestCluster.uri(MEMBER.server(), "/console/#/charts"));
        page.awaitText("p99 fsync latency");
        page.await(
                """
                (canvas => {
                    const {data} = canvas.getContext('2d')
                        .getImageData(0, 0, canvas.width, canvas.height);
                    let points = 0;
                    for (let at = 0; at < data.length; at += 4) {
                        points += data[at] === 15 && data[at + 1] === 118 && data[at + 2] === 110;
                    }
                    return points;
                })([...document.querySelectorAll('.chart')]
                    .find(chart => chart.innerText.includes('Heap in use'))
                    .querySelector('canvas')) > 5
                """);
        page.awaitText("member-1");

        var files =
                """
                ['navigation', 'resource'].flatMap(type => performance.getEntriesByType(type))
                    .map(({name, transferSize}) => ({url: new URL(name), transferSize}))
                """;
        var inside = ".filter(({url}) => url.pathname.startsWith('/console/'))";
        var sum = ".reduce((bytes, file) => bytes + file.transferSize, 0)";
        assertThat(page.evaluate(files + inside + sum).asInt()).isBetween(30_000, 65_000);
        assertThat(
                        page.evaluate(
                                "[...new Set(%s.map(({url}) => url.host))].join()"
                                        .formatted(files)))
                .hasToString("\"%s\"".formatted(MEMBER.server().clientAddress()));
        assertThat(page.errors()).isEmpty();
    }

    @Test
    void downloadsABackup(@TempDir Path directory) throws Exception {
        put("in/the/backup", "whole");
        var page = open("backups");
        page.awaitText("Download a backup");
        page.downloadTo(directory);
        page.press("Download a backup");
        page.awaitText("Downloaded");

        var content = Files.readAllBytes(awaitDownload(directory, ".db"));
        // As in etcd, the last bytes are a checksum of the others.
        var end = content.length - 32;
        var digest = MessageDigest.getInstance("SHA-256");
        assertThat(digest.digest(Arrays.copyOf(content, end)))
                .isEqualTo(Arrays.copyOfRange(content, end, content.length));
        assertThat(new String(content, UTF_8)).contains("in/the/backup");
        assertThat(page.errors()).isEmpty();
    }

    /// Chromium creates an empty file, and then moves the download over it.
    private static Path awaitDownload(Path directory, String suffix) {
        FileFilter isComplete = file -> file.getName().endsWith(suffix) && file.length() > 0;
        TestCluster.await(() -> directory.toFile().listFiles(isComplete).length > 0);
        return directory.toFile().listFiles(isComplete)[0].toPath();
    }

    @Test
    void showsLockHoldersAndReleasesALock() throws Exception {
        campaign("scheduler", "worker 7");
        var page = open("locks");
        page.awaitText("worker 7");
        page.await("/\\d\\d:\\d\\d:\\d\\d/.test(text())");
        page.press("Force release");
        page.awaitText("Force the release of scheduler?");
        page.press("Force release");
        page.await("!text().includes('worker 7')");

        page.press("Leases");
        page.press("Revoke");
        page.awaitText("deleted with it.");
        page.press("Revoke");
        page.await("!document.querySelector('dialog')");
        assertThat(page.errors()).isEmpty();
    }

    @Test
    void showsServicesWhileTheyAreRegistered() throws Exception {
        register("services/web/0e37df36-f698-11e6-8dd4-cb9ced3df976", "10.0.0.5:8080");
        register("services/mail/a", "{\"Addr\":\"10.0.0.9:25\",\"Metadata\":{\"zone\":\"b\"}}");
        register("services/ids/a", "{\"Addr\":\"a:1\",\"id\":9007199254740993}");
        register("services/web/1", "10.0.0.1:80"); // As in the usage guide.
        var page = open("services");
        page.awaitText("10.0.0.5:8080");
        page.awaitText("10.0.0.1:80");
        page.awaitText("10.0.0.9:25");
        page.awaitText("zone: b");
        page.awaitText("id: 9007199254740993");
        page.awaitText("healthy");
        page.awaitText("9 min");

        register("services/web/1e37df36-f698-11e6-8dd4-cb9ced3df976", "10.0.0.6:8080");
        page.awaitText("10.0.0.6:8080");
        call(
                "kv/deleterange",
                "{'key':'%s','range_end':'AA=='}".formatted(base64(Bytes.of("services/web/"))));
        page.await("!text().includes('10.0.0.6:8080')");
        assertThat(page.errors()).isEmpty();
    }

    @Test
    void editsAKeyWithoutOverwritingWhatOthersWrote() throws Exception {
        var page = open("keys");
        page.press("New key");
        page.fill("Key", "app/motd");
        page.fill("Value", "one");
        page.press("Create");
        page.awaitCount("dialog", 0);

        page.press("Edit");
        put("app/motd", "theirs");
        page.fill("Value", "mine");
        page.press("Save");
        page.awaitText("Another client modified this key.");
        assertThat(value("app/motd")).isEqualTo("theirs");

        page.press("Use mine");
        page.press("Review the result");
        page.press("Save");
        page.await("named('Edit') && text().includes('mine')");
        assertThat(value("app/motd")).isEqualTo("mine");

        page.press("Edit");
        var _ = http.postJson(MEMBER.server(), "/v3/kv/deleterange", "{'key':'YXBwL21vdGQ='}");
        awaitRefresh(page);
        page.fill("Value", "mine again");
        page.press("Save");
        page.awaitText("Another client deleted this key.");
        page.press("Save");
        page.await("named('Edit') && text().includes('mine again')");
        page.press("Delete");
        page.awaitText("Delete the key app/motd?");
        put("app/motd", "unseen");
        page.awaitText("unseen");
        page.press("Delete");
        page.awaitText("This key was modified concurrently.");
        page.press("Cancel");
        page.press("Delete");
        page.awaitText("Delete the key app/motd?");
        page.press("Delete");
        page.awaitText("This key does not exist.");
        assertThat(page.errors()).isEmpty();
    }

    @Test
    void mergesConcurrentEditsValidatesThemAndKeepsThemAcrossViews() throws Exception {
        put("merged.yaml", "a: 1\nb: 2\nc: 3\n");
        var page = open("keys?key=merged.yaml");
        page.press("Edit");
        page.fill("Value", "a: [");
        page.await("named('Save anyway')");
        page.press("TOML");
        page.awaitText("Line 1:");
        page.await("field('Value').querySelector('.invalid')");
        page.press("YAML");
        page.fill("Value", "a: 10\nb: 2\nc: 3\n");
        page.awaitText("Valid YAML");

        page.press("Overview");
        page.press("Keys");
        page.awaitText("You have unsaved changes");
        page.press("merged.yaml");
        put("merged.yaml", "a: 1\nb: 20\nc: 3\nd: 4\n");
        page.press("Save");
        page.awaitText("Its changes were merged with yours.");
        page.await("document.querySelector('.added mark').innerText === '10'");
        page.press("Save");
        page.await("named('Edit')");

        assertThat(value("merged.yaml")).isEqualTo("a: 10\nb: 20\nc: 3\nd: 4\n");
        assertThat(page.errors()).isEmpty();
    }

    @Test
    void takesWhatIsTypedAsSoonAsTheEditorAppears() throws Exception {
        put("prompt", "stored");
        var page = open("keys?key=prompt");
        page.await("named('Edit')");
        page.evaluate(
                """
                addEventListener('focusin', () => field('Value')
                    && queueMicrotask(() => document.execCommand('insertText', false, 'typed, ')))\
                """);

        page.press("Edit");

        page.awaitText("typed, stored");
    }

    @Test
    void keepsTheCarriageReturnsOfAValueButNotThoseOfPastedText() throws Exception {
        put("returns", "a\r\nb\rc\u200b\n");
        var page = open("keys?key=returns");
        page.press("Edit");
        page.await("field('Value')");
        page.evaluate(
                """
                const clipboardData = new DataTransfer();
                clipboardData.setData('text/plain', 'from Windows\\r\\n');
                field('Value').dispatchEvent(new ClipboardEvent('paste', {clipboardData}))\
                """
                        .transform("(() => {%s})()"::formatted));
        page.press("Save");
        page.await("named('Edit')");

        assertThat(value("returns")).isEqualTo("from Windows\na\r\nb\rc\u200b\n");
    }

    @Test
    void showsAndCopiesValuesUnaltered() throws Exception {
        var json = "{\"id\":9007199254740993,\"2\":1.50,\"1\":1e400,\"1\":\"\\u0041\"}";
        put("exact/json", json);
        put("exact/pod", "k8s\0\n\t\n\2v1\22\3Pod\22\t\n\7\n\5web-0");
        var page = open("keys?key=exact/json");
        page.awaitText("\"id\": 9007199254740993,");
        page.awaitCount("pre .token-orange", 3);
        var shown = page.evaluate("document.querySelector('.entry pre').textContent").asString();
        page.evaluate("navigator.clipboard.writeText = async text => (self.copied = text)");
        page.press("Copy");

        assertThat(shown).isEqualToIgnoringWhitespace(json);
        assertThat(page.evaluate("self.copied").asString()).isEqualTo(json);
        page.press("pod");
        page.await("/kind\\s+Pod\\s+name\\s+web-0/.test(text())");
    }

    @Test
    void restoresADeletedKeyFromItsHistory() throws Exception {
        put("undeleted", "last value");
        call("kv/deleterange", "{'key':'%s'}".formatted(base64(Bytes.of("undeleted"))));
        var page = open("history?key=undeleted");
        page.awaitCount("tbody tr", 2);
        page.evaluate("document.querySelector('tbody button').click()"); // The deletion's.
        page.awaitText("Restore undeleted?");
        page.press("Restore 1 key");
        page.awaitCount("tbody tr", 3);

        assertThat(value("undeleted")).isEqualTo("last value");
    }

    @Test
    void importsWhatItExports(@TempDir Path directory) throws Exception {
        putMany("moved/%03d"::formatted, 250);
        put("moved/249", "exported");
        call("lease/grant", "{'ID':'4242','TTL':'600'}");
        call("kv/put", "{'key':'%s','lease':'4242'}".formatted(base64(Bytes.of("moved/lock"))));
        var page = open("keys?in=moved/");
        page.awaitText("Export");
        page.downloadTo(directory);
        page.press("Export");
        page.awaitText("Skipped keys with a lease: 1.");
        var file = awaitDownload(directory, ".jsonl");
        assertThat(file).content().endsWith("{\"key\":\"moved/249\",\"value\":\"exported\"}\n");
        call(
                "kv/deleterange",
                "{'key':'%s','range_end':'%s'}"
                        .formatted(base64(Bytes.of("moved/001")), base64(Bytes.of("moved0"))));
        call("lease/revoke", "{'ID':'4242'}");
        put("moved/249", "changed");

        page.press("Import");
        page.upload("File", file);
        page.awaitText("New: 248. Different: 1. Identical: 1.");
        page.evaluate("field('Overwrite keys that have a different value').click()");
        page.press("Write 249 keys");
        page.awaitCount("dialog", 0);

        assertThat(value("moved/249")).isEqualTo("exported");
        assertThat(page.errors()).isEmpty();
    }

    @Test
    void resumesAWatchAfterA503WithoutMissingAChange() throws Exception {
        try (var proxy = new ReverseProxy(TestCluster.uri(MEMBER.server(), "/"))) {
            var page = BROWSER.open(proxy.uri("/console/#/watch?in=resumed/"));
            page.awaitText("Changes appear here");
            proxy.interrupt();
            put("resumed/a", "during the outage");
            page.await(
                    """
                    performance.getEntriesByType('resource')
                        .some(each => each.name.endsWith('watch') && each.responseStatus === 503)
                    """);
            page.awaitText("Reconnecting");
            proxy.resume();

            page.awaitText("during the outage");
        }
    }

    @Test
    @Order(Integer.MAX_VALUE - 1) // Its leases would fill the first page of the other tests.
    void findsLocksAndServicesBehindManyLeasesThatExpireSooner() throws Exception {
        campaign("late/election", "late leader");
        register("late/service/1", "10.0.0.77:80");
        var leases = LeaseGrpc.newFutureStub(MEMBER.channel());
        var request = LeaseGrantRequest.newBuilder().setTTL(300).build();
        for (var batch = 0; batch < 11; batch++) {
            for (var grant : Stream.generate(() -> leases.leaseGrant(request)).limit(50).toList()) {
                var _ = grant.get();
            }
        }

        var page = open("locks");
        page.awaitText("late leader");
        page.press("Services");
        page.awaitText("10.0.0.77:80");
        page.press("Leases");
        page.awaitText("Showing 1 to 100 of 55");
        page.press("Next");
        page.awaitText("Showing 101 to 200 of 55");
        page.fill("Filter", "late/service");
        page.awaitText("Showing 1 to 1 of 1.");
        assertThat(page.errors()).isEmpty();
    }

    /// Waits until the page has refreshed everything it shows.
    private static void awaitRefresh(BrowserPage page) throws Exception {
        var reads =
                "performance.getEntriesByType('resource').filter(({name}) => /range$/.test(name))";
        var before = page.evaluate(reads + ".length").asInt();
        page.await("%s.length > %d".formatted(reads, before + 4));
    }

    @Test
    void commitsSeveralChangesInOneTransaction() throws Exception {
        put("both/a", "1");
        put("both/b", "1");
        var page = open("keys?in=both/");
        for (var key : List.of("a", "b")) {
            page.press(key);
            page.await(
                    "named('Edit') && document.querySelector('.entry h2').innerText === 'both/%s'"
                            .formatted(key));
            page.press("Edit");
            page.fill("Value", "2");
            page.press("Add to transaction");
        }
        page.awaitText("2 changes are pending in a transaction.");
        assertThat(value("both/a")).isEqualTo("1");

        page.press("Review");
        page.await(
                "/balsa txn --if-revision both.a \\d+ --put both.a 2 --if-revision both.b /"
                        + ".test(document.body.textContent)");
        page.press("Commit");
        page.await("!text().includes('are pending')");

        assertThat(value("both/a") + value("both/b")).isEqualTo("22");
        assertThat(page.errors()).isEmpty();
    }

    @Test
    void searchesValuesWithACustomSeparatorAndLinksToTheResult() throws Exception {
        put("colon:a:x", "hay");
        put("colon:a:y", "Nähnadel");
        var page = open("keys?in=colon:");
        page.awaitText("colon:a:x");
        page.fill("Separator", ":");
        page.press("Search");
        page.press("a:");
        page.await("named('x') && named('y')");

        page.fill("Search", "ähnadel");
        page.press("Search");
        page.awaitText("0 keys found.");
        page.evaluate("field('include values').click()");
        page.press("Search");
        page.awaitText("1 key found.");
        page.press("y");
        page.press("Hex");
        page.awaitText("4e c3 a4");

        var linked = BROWSER.open(page.link());
        linked.awaitText("1 key found.");
        linked.awaitText("4e c3 a4");
        assertThat(page.errors()).isEmpty();
    }

    @Test
    void canBeUsedWithTheKeyboardAlone() throws Exception {
        put("typed/a", "first value");
        put("typed/b", "second value");
        var page = open("keys?in=typed/");
        page.await("named('a') && named('b')");

        page.key("Tab");
        page.key("Enter"); // The first link leads to the content.
        page.await("document.activeElement.tagName === 'H1'");
        var isInList = "document.activeElement === named('a')";
        for (var tabs = 0; tabs < 100 && !page.evaluate(isInList).asBoolean(); tabs++) {
            page.key("Tab");
        }
        page.key("ArrowDown");
        page.key("Enter");

        page.awaitText("second value");
    }

    @Test
    void showsHostileKeysAndValuesAsText() throws Exception {
        put("<img src=x onerror=alert(1)>", "<script>document.title = 'taken'</script>");
        put("a\u202eb\u0000c\n", "\u001b[31mred");
        put(Bytes.owning(new byte[] {'b', (byte) 0xff, 0}), Bytes.owning(new byte[] {-1, 0}));
        put("huge", "long ".repeat(200_000));

        var page = open("keys?key=%3Cimg%20src=x%20onerror=alert(1)%3E");
        page.awaitText("<script>document.title = 'taken'</script>");
        page.awaitText("a\\u{202e}b\\u{0}c\\n");
        page.press("b\\xff\\x00");
        page.awaitText("000000  ff 00");
        assertThat(
                        page.evaluate("document.querySelector('.entry .commands').textContent")
                                .asString())
                .contains("curl")
                .doesNotContain("balsa get");
        page.press("huge");
        page.awaitText("Showing the first 64 KiB.");

        assertThat(page.evaluate("document.title").asString()).isEqualTo("Keys · Balsa");
        assertThat(page.errors()).isEmpty();
    }

    @Test
    void neverRendersStoredDataAsHtml() throws Exception {
        campaign(HOSTILE, HOSTILE);
        register(HOSTILE + "/" + HOSTILE + "/a", "{\"address\":\"%s\"}".formatted(HOSTILE));
        put(HOSTILE + "/b", HOSTILE);
        var page = open("watch");
        page.awaitText("Changes appear here");
        put(HOSTILE + "/b", "{\"a\":\"%s\"}".formatted(HOSTILE));
        for (var view :
                List.of(
                        "Watch",
                        "Keys",
                        "History",
                        "Storage",
                        "Locks and elections",
                        "Services",
                        "Leases")) {
            page.press(view);
            page.await(
                    "document.querySelector('main').innerText.includes('%s')".formatted(HOSTILE));
            assertThat(page.evaluate(PARTS_OF_PAGE).asInt()).as(view).isZero();
        }
        assertThat(page.errors()).isEmpty();
    }

    @Test
    @Order(Integer.MAX_VALUE) // Its keys would slow down the other tests, above all the backup.
    void navigatesManyKeys() throws Exception {
        navigate(100_000, "9949");
    }

    @Test
    @Tag("nightly")
    void navigatesAMillionKeys() throws Exception {
        navigate(1_000_000, "99499");
    }

    /// @param search occurs in twenty of the keys
    private void navigate(int keys, String search) throws Exception {
        putMany("many/%06d"::formatted, keys);
        putMany("some/%02d/x"::formatted, 30);

        var page = open("keys");
        page.awaitText(String.format(Locale.ROOT, "%,d", keys));
        page.press("many/");
        page.awaitText("000199");
        page.press("Show more");
        page.awaitText("000399");
        page.fill("Search", search);
        page.press("Search");
        page.awaitText("20 keys found.");
        page.press("All keys");
        page.press("some/");
        page.press("Delete prefix");
        page.awaitText("30 keys have the prefix");
        page.fill("Type the number of keys to confirm", "30");
        page.press("Delete all");
        page.awaitText("No keys with this prefix.");
        page.press("Restore 30 deleted keys");
        page.press("Restore 30 keys");
        page.await("named('29/')");
        assertThat(page.errors()).isEmpty();
    }

    @Test
    void watchesKeysAndRestoresEarlierValues() throws Exception {
        put("config/a", "first");
        var watch = open("watch?in=config/");
        watch.awaitText("Changes appear here");
        watch.press("Pause");
        watch.awaitText("Paused");
        assertThat(watch.evaluate("text()").asString()).doesNotContain("while paused");
        put("config/a", "second");
        watch.awaitText("1 change while paused");
        watch.press("Resume");
        watch.awaitText("second");
        watch.press("Pause");
        put("config/b", "later");
        watch.awaitText("1 change while paused");
        watch.press("Resume");
        watch.awaitText("later");
        watch.fill("Filter", "second");
        watch.awaitCount("tbody tr", 1);
        watch.fill("Filter", "");

        var page = open("history?key=config/a");
        page.awaitCount("tbody tr", 2);
        page.press("Restore"); // The last row, which is the oldest.
        page.awaitText("is written as a new revision.");
        page.press("Restore");
        page.awaitCount("tbody tr", 3);

        assertThat(value("config/a")).isEqualTo("first");
        watch.awaitText("first");
        assertThat(page.errors()).isEmpty();
        assertThat(watch.errors()).isEmpty();
    }

    @Test
    void comparesRevisionsAndShowsTheStoreAsOfOne() throws Exception {
        put("compared/a", "same\nold");
        put("compared/a", "same\nnew");
        var page = open("history?in=compared/");
        page.awaitCount("tbody tr", 2);
        for (var row = 1; row <= 2; row++) {
            page.evaluate(
                    "document.querySelector('tbody tr:nth-child(%d) input').click()"
                            .formatted(row));
            page.awaitCount("tbody input:checked", row);
        }
        page.awaitText("− old");
        page.awaitText("+ new");

        page.evaluate("document.querySelector('tbody tr:last-child .number a').click()");
        page.awaitText("Viewing the store at revision");
        page.press("compared/");
        page.press("a");
        page.await("document.querySelector('.entry pre').innerText.includes('old')");
        assertThat(page.errors()).isEmpty();
    }

    @Test
    void compactsTheHistory() throws Exception {
        put("compacted", "1");
        put("compacted", "2");
        var revision = call("kv/range", "{'key':'YQ=='}").at("/header/revision").asLong();
        var page = open("storage");
        page.awaitText("Latest snapshot");
        page.awaitText("Merges");
        page.press("Compact history");
        page.awaitText("Current values are kept.");
        page.press("Compact history");
        page.await("!document.querySelector('dialog')");

        var before = "{'key':'YQ==','revision':%d}".formatted(revision - 1);
        assertThat(http.post(MEMBER.server(), "/v3/kv/range", before)).contains("compacted");
        assertThat(value("compacted")).isEqualTo("2");
        assertThat(page.errors()).isEmpty();
    }
}
