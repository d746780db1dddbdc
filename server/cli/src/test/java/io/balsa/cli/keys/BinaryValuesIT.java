package io.balsa.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;

import io.balsa.cli.CliProcess;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;

/// Checks that arbitrary bytes pass through the command unchanged. Runs processes in the C locale.
class BinaryValuesIT {
    @RegisterExtension final TestCluster cluster = new TestCluster();

    private String endpoint = "";

    private record Ended(int exitCode, ByteString out) {}

    @BeforeEach
    void start() throws Exception {
        endpoint = TestCluster.endpoint(cluster.alone());
    }

    @Test
    void binaryValuesRoundTrip() throws Exception {
        var bytes = new byte[256];
        for (var i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) i;
        }

        assertThat(balsa(bytes, "put", "any", "-").exitCode()).isZero();

        assertThat(balsa(new byte[0], "get", "any", "--raw").out())
                .isEqualTo(ByteString.copyFrom(bytes));
    }

    @Test
    void anArgumentNamesNoFileOfArguments() throws Exception {
        assertThat(balsa(new byte[0], "put", "any", "@/etc/passwd").exitCode()).isZero();

        assertThat(balsa(new byte[0], "get", "any", "--raw").out().toStringUtf8())
                .isEqualTo("@/etc/passwd");
    }

    @Test
    void failsIfItsOutputCannotBeWritten() throws Exception {
        assertThat(balsa(new byte[1], "put", "any", "-").exitCode()).isZero();

        for (var command : List.of("get any --raw", "get any", "watch any --revision 1")) {
            var ended = balsa(new byte[0], command, ">/dev/full");
            assertThat(ended.exitCode()).isOne();
            assertThat(ended.out().toStringUtf8()).contains("cannot write to standard output");
        }
    }

    @Test
    void anArgumentThatWouldBeGarbledIsRejected() throws Exception {
        var rejected = balsa(new byte[0], "put", "$(printf '\\320\\272')", "value");

        assertThat(rejected.exitCode()).isEqualTo(2);
        assertThat(rejected.out().toStringUtf8()).contains("LC_ALL=C.UTF-8");
    }

    /// @param arguments shell words, which can produce any bytes regardless of this process's
    ///   locale
    private Ended balsa(byte[] input, String... arguments) throws Exception {
        var line = "exec \"$@\" " + String.join(" ", arguments) + " -e " + endpoint;
        var command = new ArrayList<>(List.of("sh", "-c", line, "sh"));
        command.addAll(CliProcess.command());
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.redirectInput(Redirect.PIPE).environment().put("LC_ALL", "C");
        var process = builder.start();
        try (var in = process.getOutputStream()) {
            in.write(input);
        }
        var out = ByteString.readFrom(process.getInputStream());
        return new Ended(process.waitFor(), out);
    }
}
