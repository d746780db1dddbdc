package io.balsa.server.kernel.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.base.disk.MemoryDisk;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.StoreOptions;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command.RaiseVersion;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;

import org.junit.jupiter.api.Test;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/// A rolling upgrade to a made-up next version, as seen by a member that is already upgraded.
class VersionNegotiationTest {
    private static final int NEXT = KvStore.VERSION + 1;
    private static final MemberId TWO = new MemberId(2);
    private static final MemberId THREE = new MemberId(3);

    private final KvStore store =
            new KvStore(new MemoryDisk(), StoreOptions.DEFAULT.supporting(NEXT));
    private final Map<MemberId, OptionalInt> announced = new HashMap<>();
    private final ClusterVersion version =
            new ClusterVersion(
                    new LocalCluster(),
                    member -> announced.getOrDefault(member, OptionalInt.empty()));
    private long entries;

    private final class LocalCluster implements ClusterVersion.Cluster {
        @Override
        public CompletableFuture<Integer> version() {
            return completedFuture(store.version());
        }

        @Override
        public CompletableFuture<List<MemberId>> peers() {
            return CompletableFuture.completedFuture(List.of(TWO, THREE));
        }

        @Override
        public CompletableFuture<?> propose(RaiseVersion command) {
            return completedFuture(
                    store.apply(new EntryId(1, ++entries), CommandFormat.encode(command)));
        }
    }

    @Test
    void raisesTheVersionOnceWhenAllMembersSupportIt() {
        announced.put(TWO, OptionalInt.of(NEXT));
        announced.put(THREE, OptionalInt.of(NEXT));

        version.reach(NEXT).join();
        version.reach(NEXT).join();

        assertThat(store.version()).isEqualTo(NEXT);
        assertThat(entries).isEqualTo(1);
    }

    @Test
    void failsWhileAMemberIsTooOld() {
        announced.put(TWO, OptionalInt.of(NEXT));
        announced.put(THREE, OptionalInt.of(KvStore.VERSION));

        assertThatThrownBy(() -> version.reach(NEXT).join())
                .hasMessageContaining(": " + THREE + ".");
        assertThat(store.version()).isEqualTo(KvStore.FIRST_VERSION);
    }

    @Test
    void failsWhileAMemberHasNotAnnouncedItsVersion() {
        announced.put(THREE, OptionalInt.of(NEXT));

        assertThatThrownBy(() -> version.reach(NEXT).join()).hasMessageContaining(": " + TWO + ".");
        assertThat(store.version()).isEqualTo(KvStore.FIRST_VERSION);
    }

    @Test
    void theCurrentVersionNeedsNoOtherMember() {
        version.reach(KvStore.FIRST_VERSION).join();

        assertThat(entries).isZero();
    }
}
