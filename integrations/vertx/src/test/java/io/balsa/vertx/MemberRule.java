package io.balsa.vertx;

import static java.util.Objects.requireNonNull;

import io.balsa.embedded.EmbeddedMember;
import io.balsa.embedded.MemberOptions;

import org.jspecify.annotations.Nullable;
import org.junit.rules.ExternalResource;
import org.junit.rules.TemporaryFolder;

import java.util.UUID;

/// A member in the process of the tests, which are for JUnit 4. All tests of a class share it.
final class MemberRule extends ExternalResource {
    private final TemporaryFolder directory = new TemporaryFolder();
    private @Nullable EmbeddedMember member;

    @Override
    protected void before() throws Throwable {
        directory.create();
        member =
                EmbeddedMember.start(
                        MemberOptions.alone(directory.getRoot().toPath())
                                .with("raft.log_segment_bytes", "" + (4 << 20)));
    }

    @Override
    protected void after() {
        requireNonNull(member).close();
        directory.delete();
    }

    /// The prefix of a cluster of its own.
    static String cluster() {
        return UUID.randomUUID() + "/";
    }

    VertxCluster manager(String cluster) {
        return new VertxCluster(requireNonNull(member).client(), cluster);
    }
}
