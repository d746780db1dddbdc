package io.balsa.vertx;

import static java.util.Objects.requireNonNull;

import io.balsa.embedded.EmbeddedMember;
import io.balsa.embedded.MemberOptions;

import org.jspecify.annotations.Nullable;
import org.junit.rules.ExternalResource;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.UUID;

/// A member in the process of the tests, which are for JUnit 4. All tests of a class share it.
final class MemberRule extends ExternalResource {
    private @Nullable Path directory;
    private @Nullable EmbeddedMember member;

    @Override
    protected void before() throws Throwable {
        directory = Files.createTempDirectory("balsa-vertx-");
        member =
                EmbeddedMember.start(
                        MemberOptions.standalone(directory)
                                .with("raft.log_segment_bytes", "" + (4 << 20)));
    }

    @Override
    protected void after() {
        requireNonNull(member).close();
        try (var files = Files.walk(requireNonNull(directory))) {
            files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// The prefix of a cluster of its own.
    static String cluster() {
        return UUID.randomUUID() + "/";
    }

    VertxCluster manager(String cluster) {
        return new VertxCluster(requireNonNull(member).client(), cluster);
    }
}
