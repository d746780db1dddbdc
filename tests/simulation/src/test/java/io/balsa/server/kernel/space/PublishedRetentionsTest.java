package io.balsa.server.kernel.space;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.VirtualMembers;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.grpc.StatusRuntimeException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Runs traffic for several compaction periods, with each retention that a configuration in
/// `tests/compatibility/configurations` has, and expects etcd's timing.
@Tag("extended")
class PublishedRetentionsTest {
    private static final int STEPS_PER_PERIOD = 4;

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    /// Milvus writes more than it retains between two pages of a list.
    @Test
    void aThousandRevisions() {
        var readable = run("history.retention_revisions", 1_000, Duration.ofMinutes(5), 3, 1_100);

        assertThat(readable).containsExactly(1, 2, 3, 4, 1, 2, 3, 4, 1, 2, 3, 4);
    }

    @Test
    void oneMinute() {
        var readable = run("history.retention_secs", 60, Duration.ofMinutes(1), 4, 10);

        assertThat(readable).containsExactly(1, 2, 3, 4, 5, 6, 7, 8, 5, 6, 7, 8, 5, 6, 7, 8);
    }

    /// Bitnami's chart, and etcd's sample file.
    @Test
    @Tag("nightly")
    void oneHour() {
        var readable = run("history.retention_secs", 3_600, Duration.ofHours(1), 4, 10);

        assertThat(readable).containsExactly(1, 2, 3, 4, 5, 6, 7, 8, 5, 6, 7, 8, 5, 6, 7, 8);
    }

    /// Kubespray and Kubermatic.
    @Test
    @Tag("nightly")
    void eightHours() {
        var readable = run("history.retention_secs", 8 * 3_600, Duration.ofHours(1), 11, 10);

        assertThat(readable).endsWith(33, 34, 35, 36, 33, 34, 35, 36, 33, 34, 35, 36);
    }

    /// Each step lists in two pages, with puts in between. Returns, for each step, how many of the
    /// lists so far could still be continued.
    private List<Integer> run(String setting, int value, Duration period, int periods, int puts) {
        var kv =
                KVGrpc.newBlockingStub(
                        members.channel(
                                members.alone(
                                        Map.of(setting, "" + value, "internal.as_etcd", "true"))));
        var page =
                RangeRequest.newBuilder().setKey(copyFromUtf8("0")).setRangeEnd(copyFromUtf8(":"));
        var step = period.dividedBy(STEPS_PER_PERIOD);
        var lists = new ArrayList<Long>();
        var readable = new ArrayList<Integer>();
        members.advance(step.dividedBy(2));
        while (readable.size() < periods * STEPS_PER_PERIOD) {
            lists.add(kv.range(page.setLimit(1).setRevision(0).build()).getHeader().getRevision());
            for (var i = 0; i < puts; i++) {
                kv.put(PutRequest.newBuilder().setKey(copyFromUtf8("" + i % 10)).build());
            }
            lists.removeIf(revision -> isCompacted(kv, page.setRevision(revision).build()));
            readable.add(lists.size());
            members.advance(step);
        }
        return readable;
    }

    private static boolean isCompacted(KVGrpc.KVBlockingStub kv, RangeRequest page) {
        try {
            var _ = kv.range(page);
            return false;
        } catch (StatusRuntimeException compacted) {
            assertThat(compacted).hasMessageContaining("has been compacted");
            return true;
        }
    }
}
