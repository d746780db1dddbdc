package io.balsa.raft.log.disk;

import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/// Corrupt files. They are kept under another name, so that an operator can salvage data from them,
/// until the member has recovered all its data.
public final class QuarantinedFiles {
    private static final String SUFFIX = ".damaged";

    private QuarantinedFiles() {}

    /// Renames the files that `which` selects. If a file of the same name is already quarantined,
    /// it stays and the new one is deleted, because its content has since come from another member.
    public static void quarantine(Disk disk, Predicate<String> which) throws IOException {
        for (var name : disk.list()) {
            if (!which.test(name)) {
                continue;
            }
            if (disk.exists(name + SUFFIX)) {
                disk.delete(name);
            } else {
                disk.rename(name, name + SUFFIX);
            }
        }
    }

    /// The quarantined files whose former names `which` selects.
    public static List<String> list(Disk disk, Predicate<String> which) throws IOException {
        return disk.list().stream()
                .filter(name -> name.endsWith(SUFFIX) && which.test(name.replace(SUFFIX, "")))
                .toList();
    }

    /// Deletes all quarantined files.
    public static void delete(Disk disk) throws IOException {
        for (var name : disk.list()) {
            if (name.endsWith(SUFFIX)) {
                disk.delete(name);
            }
        }
    }
}
