package io.balsa.release;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The messages for clients, for peers and in backups are compatible with those of the last
/// release, according to `buf breaking`.
class ProtobufIT {
    /// Maven copies it from Maven Central.
    private static final Path BUF = Path.of("target/buf.exe").toAbsolutePath();

    private static final String IMAGE = "protobuf.binpb";
    private static final List<String> MODULES = List.of("raft/raft", "server/api", "server/app");
    private static final List<String> FOR_CLIENTS_ONLY =
            Stream.of("admin", "debug", "kv", "lease")
                    .map("\"balsa/v1/%s.proto\""::formatted)
                    .toList();

    @TempDir private Path sources;

    @BeforeEach
    void collectTheSources() throws IOException {
        assertThat(BUF.toFile().setExecutable(true)).as("%s exists", BUF).isTrue();
        for (var module : MODULES) {
            var root = Release.ROOT.resolve(module).resolve("src/main/proto");
            try (var files = Files.walk(root)) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    var copy = sources.resolve(root.relativize(file));
                    Files.createDirectories(copy.getParent());
                    Files.copy(file, copy);
                }
            }
        }
        Files.writeString(sources.resolve("buf.yaml"), "{version: v2, breaking: {use: [PACKAGE]}}");
    }

    @Test
    void isCompatibleWithTheLastRelease() throws Exception {
        var recorded = Release.toRecord();
        if (recorded.isPresent()) {
            assertThat(
                            buf(
                                    "build",
                                    "--exclude-source-info",
                                    "--output=" + recorded.get().file(IMAGE)))
                    .isEqualTo(new Tool(0, ""));
        }

        assertThat(compare()).isEqualTo(new Tool(0, ""));
    }

    /// No policy allows a change here, so recording a later release does not reset this check.
    @Test
    void whatMembersExchangeAndStoreIsCompatibleWithEveryRelease() throws Exception {
        var rules =
                """
                {"version": "v2", "breaking": {"use": ["WIRE"], "ignore": %s}}\
                """
                        .formatted(FOR_CLIENTS_ONLY);
        for (var release : Release.all()) {
            var result = buf("breaking", "--against=" + release.file(IMAGE), "--config=" + rules);

            assertThat(result).as("%s", release).isEqualTo(new Tool(0, ""));
        }
    }

    @Test
    void theCheckNoticesARenumberedFieldAndARemovedCall() throws Exception {
        replace("balsa/raft/v1/transport.proto", "uint64 commit = 8;", "uint64 commit = 80;");
        replace("balsa/v1/admin.proto", "rpc Move(", "rpc Relocate(");

        var result = compare();

        assertThat(result.exitCode()).isNotZero();
        assertThat(result.output())
                .contains("\"commit\" on message \"AppendEntries\"", "RPC \"Move\"");
    }

    private void replace(String name, String text, String replacement) throws IOException {
        var file = sources.resolve(name);
        Files.writeString(file, Files.readString(file).replace(text, replacement));
    }

    private Tool compare() throws Exception {
        return buf("breaking", "--against=" + Release.latest().file(IMAGE));
    }

    private Tool buf(String action, String... options) throws Exception {
        var command = new ArrayList<>(List.of("" + BUF, action, "" + sources));
        command.addAll(List.of(options));
        return Tool.run(command);
    }
}
