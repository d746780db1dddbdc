package io.balsa.kv.store.files;

import io.balsa.base.Disk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The result of verifying every block of a finished revision file, for offline tools.
///
/// A file that was still being appended to has no report: a crash may have torn its end, so only a
/// snapshot tells how much of it must be intact.
///
/// @param corruption what is wrong, and where. Empty if the file is intact
public record RevisionFileReport(String file, long bytes, List<String> corruption) {
    /// Verifies all finished files on `disk`. Changes nothing.
    ///
    /// @throws IOException if a read fails
    public static List<RevisionFileReport> of(Disk disk) throws IOException {
        var reports = new ArrayList<RevisionFileReport>();
        for (var suffix : List.of(FileName.FINISHED, FileName.RECEIVED)) {
            for (var name : FileName.list(disk, suffix)) {
                var file = RevisionFile.open(disk, name, suffix);
                try {
                    reports.add(
                            new RevisionFileReport(
                                    name.with(suffix), file.bytes(), corruption(file)));
                } finally {
                    file.close();
                }
            }
        }
        return reports;
    }

    /// What a checkpoint needs that is missing, or damaged in an unfinished file. Changes nothing.
    public static List<String> lacking(Disk disk, Checkpoint needed) throws IOException {
        return new Recovery(disk, needed, true).problems();
    }

    private static List<String> corruption(RevisionFile file) throws IOException {
        BlockTable table;
        try {
            table = file.readTable();
        } catch (CorruptFileException corrupt) {
            return List.of(String.valueOf(corrupt.getMessage()));
        }
        var found = new ArrayList<String>();
        for (var block = 0; block < table.blocks(); block++) {
            try {
                file.verifiedBlock(table, block);
            } catch (CorruptFileException corrupt) {
                found.add("%s (offset %,d)".formatted(corrupt.getMessage(), table.position(block)));
            }
        }
        return List.copyOf(found);
    }
}
