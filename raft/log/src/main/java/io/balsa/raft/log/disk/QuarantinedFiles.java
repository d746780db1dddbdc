package io.balsa.raft.log.disk;

import java.io.IOException;
import java.util.function.Predicate;

/// Files that were found damaged. They are kept under another name for people who want to save
/// something from them, until the member has all its data again.
public final class QuarantinedFiles {
    private static final String SUFFIX = ".damaged";

    private QuarantinedFiles() {}

    /// Renames the files that `which` selects. A file that was set aside under the same name before
    /// stays, and the new one is deleted, because it came from another member meanwhile.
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

    /// Deletes all that were set aside.
    public static void delete(Disk disk) throws IOException {
        for (var name : disk.list()) {
            if (name.endsWith(SUFFIX)) {
                disk.delete(name);
            }
        }
    }
}
