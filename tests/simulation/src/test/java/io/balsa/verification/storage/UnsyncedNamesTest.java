package io.balsa.verification.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.data.DataDirectory;
import io.balsa.raft.model.MemberId;

import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A process may be killed between a rename and its fsync. The simulated disk relies on the next
/// process to make up for that, and this checks that it does on a real one.
class UnsyncedNamesTest {
    @TempDir private Path temporary;

    @Test
    void aStartSyncsTheDirectoriesThatItFinds() throws IOException {
        var data = temporary.resolve("data");
        DataDirectory.open(data, 1, MemberId.of(1)).close();
        var log = Files.createDirectory(data.resolve("log"));
        var events = temporary.resolve("events.jfr");

        try (var recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            try (var directory = DataDirectory.open(data, 1, MemberId.of(1))) {
                directory.disk("log");
            }
            recording.dump(events);
        }

        assertThat(RecordingFile.readAllEvents(events))
                .extracting(event -> event.getString("path"))
                .contains("" + temporary, "" + data, "" + log);
    }
}
