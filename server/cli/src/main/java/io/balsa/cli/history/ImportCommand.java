package io.balsa.cli.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.cli.history.BatchWriter.Write;
import io.balsa.cli.keys.KeyValueFormatter.PrintableBytes;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.client.Bytes;
import io.balsa.client.KeyValue;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// `balsa import FILE`.
@Command(
        name = "import",
        description = {
            "Writes the keys in a file from 'balsa export'.",
            "It keeps a key that exists with another value, and then exits with 1.",
            "An import that was interrupted can be repeated."
        })
public final class ImportCommand implements Runnable {
    /// The conflicting keys to name.
    private static final int CONFLICTS_SHOWN = 50;

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    @Parameters(paramLabel = "FILE", description = "JSON lines; - reads standard input.")
    private Path file = Path.of("");

    @Option(names = "--overwrite", description = "Overwrite keys that exist.")
    private boolean overwrites;

    @Option(
            names = "--rename",
            arity = "2",
            paramLabel = "OLD NEW",
            hideParamSyntax = true,
            description = "Replace the prefix OLD, which all keys must have, with NEW.")
    private List<String> rename = List.of("", "");

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    private final List<Bytes> firstConflicts = new ArrayList<>();
    private long conflicts;
    private long unchanged;

    @Override
    public void run() {
        if (rename.size() != 2) {
            throw CommandLineFailure.usage("--rename may be given only once");
        }
        var client = options.client();
        try (var lines = open()) {
            var writer = new BatchWriter(client, write -> onExisting(client, write));
            var number = 1L;
            for (var line = lines.readLine(); line != null; line = lines.readLine(), number++) {
                try {
                    var text = line.startsWith(BYTE_ORDER_MARK) ? line.substring(1) : line;
                    if (!text.isBlank()) {
                        writer.add(write(OutputJson.parse(text)));
                    }
                } catch (JacksonException | IllegalArgumentException invalid) {
                    var why =
                            invalid instanceof JacksonException ? "not JSON" : invalid.getMessage();
                    throw CommandLineFailure.failed("%s, line %d: %s".formatted(file, number, why))
                            .note("Keys written before: %d.".formatted(writer.written()));
                }
            }
            writer.flush();
            report(writer.written());
        } catch (NoSuchFileException missing) {
            throw CommandLineFailure.failed(file + " does not exist", missing);
        } catch (IOException failure) {
            throw CommandLineFailure.failed("cannot read %s: %s".formatted(file, failure), failure);
        }
    }

    /// Fails on bytes that are not UTF-8, instead of replacing them.
    private BufferedReader open() throws IOException {
        return file.toString().equals("-")
                ? new BufferedReader(new InputStreamReader(System.in, UTF_8.newDecoder()))
                : Files.newBufferedReader(file);
    }

    private Write write(JsonNode line) {
        var key = PrintableBytes.read(line, "key");
        var old = Bytes.of(rename.getFirst());
        if (!key.startsWith(old)) {
            throw new IllegalArgumentException("the key does not start with " + rename.getFirst());
        }
        var renamed = Bytes.of(rename.getLast()).concat(key.slice(old.size()));
        if (renamed.isEmpty()) {
            throw new IllegalArgumentException("the key is empty");
        }
        return new Write(
                renamed, PrintableBytes.read(line, "value"), 0, overwrites ? BatchWriter.ANY : 0);
    }

    private void onExisting(CommandLineClient client, Write write) {
        var existing = client.keys("comparing", keys -> keys.get(write.key()));
        if (existing.map(KeyValue::value).equals(Optional.ofNullable(write.value()))) {
            unchanged++;
        } else if (conflicts++ < CONFLICTS_SHOWN) {
            firstConflicts.add(write.key());
        }
    }

    private void report(long written) {
        var json = OutputJson.object().put("written", written).put("unchanged", unchanged);
        var keys = json.put("conflicts", conflicts).putArray("first_conflicts");
        var text = new StringBuilder();
        for (var key : firstConflicts) {
            PrintableBytes.put(keys.addObject(), "key", key);
            text.append("has another value: ").append(PrintableBytes.text(key)).append('\n');
        }
        options.print(
                json, text + "keys written: %d, unchanged: %d\n".formatted(written, unchanged));
        if (conflicts > 0) {
            throw CommandLineFailure.failed("keys that were kept with another value: " + conflicts)
                    .hint("Add --overwrite to replace them.");
        }
    }
}
