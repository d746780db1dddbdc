package io.balsa.server.kernel.space;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.files.RevisionFiles;
import io.balsa.kv.store.files.Upkeep;
import io.balsa.kv.store.files.ValueCache;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.testkit.world.SimulatedDisk;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

class IntakeTest {
    private static final List<Entry> ENTRIES =
            List.of(new Entry(new EntryId(1, 1), Entry.Kind.COMMAND, ByteBuffer.allocate(10_000)));

    @Test
    void aFullMemberThatGetsNowhereStillTakesEntriesPeriodically() {
        var disk = new SimulatedDisk(new SplittableRandom(1));
        disk.limitCapacity(1_000);
        var files = new RevisionFiles(disk, 1_000);
        var space = new DiskSpace(new Upkeep(files, new ValueCache(files, 0)));
        var intake = new UpkeepTask.Intake(space, 0);

        var seconds =
                IntStream.range(0, 12)
                        .filter(second -> {
                            intake.renew(0, true, SECONDS.toNanos(second));
                            return intake.take(ENTRIES);
                        });

        assertThat(seconds).containsExactly(0, 5, 10);
    }
}
