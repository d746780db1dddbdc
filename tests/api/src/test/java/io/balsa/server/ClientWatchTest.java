package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientOptions;
import io.balsa.client.KeyChanges;
import io.balsa.client.KeyRange;
import io.balsa.client.WatchQuery;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;

/// The watches of the Java client.
class ClientWatchTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    /// A member reports the progress of a stream even if it has just cancelled its only watch.
    @Test
    void missesNothingIfProgressFollowsACancellation() {
        var member = members.alone(Map.of("limits.watches_per_connection_max", "1"));
        var keys = members.client().javaClient(ClientOptions.of(member.address())).asyncKeys();
        var revision = members.await(keys.put("a", "1")).origin().revision();
        var other = keys.watch(WatchQuery.of(KeyRange.of("b")), _ -> {});
        members.advance(Duration.ofSeconds(1));
        var seen = new ArrayList<KeyChanges>();

        members.client().process().control().pause();
        keys.watch(WatchQuery.of(KeyRange.of("a")).from(revision), seen::add).requestProgress();
        members.advance(Duration.ofMillis(100));
        members.client().process().control().resume();
        other.close();
        members.advance(Duration.ofSeconds(2));

        assertThat(seen)
                .isNotEmpty()
                .first()
                .satisfies(first -> assertThat(first.changes()).hasSize(1));
    }
}
