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

/// A JUnit 4 rule with an embedded member that all tests of a class share.
final class MemberRule extends ExternalResource {
    private @Nullable Path directory;
    private @Nullable EmbeddedMember member;

    @Override
    protected void before() throws Throwable {
        directory = Files.createTempDirectory("balsa-vertx-");
        member =
                EmbeddedMember.start(
                        MemberOptions.standalone(directory)
                                .with("internal.log_segment_bytes", "" + (4 << 20)));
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

    /// A unique key prefix for a Vert.x cluster.
    static String cluster() {
        return UUID.randomUUID() + "/";
    }

    VertxCluster manager(String cluster) {
        return new VertxCluster(requireNonNull(member).client(), cluster);
    }
}
