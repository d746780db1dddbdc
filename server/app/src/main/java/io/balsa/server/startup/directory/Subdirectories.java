package io.balsa.server.startup.directory;

import java.util.List;

/// The names of the directories in a data directory that hold the member's data.
public final class Subdirectories {
    public static final String SEGMENTED_LOG = "log";
    public static final String ROCKSDB_LOG = "log-rocksdb";
    public static final String SNAPSHOTS = "snapshots";
    public static final String REVISIONS = "revisions";
    public static final String RECOVERY = "recovery";

    /// Where the data directory is below etcd's `--data-dir`.
    public static final String IN_ETCD_LAYOUT = "member/balsa";

    /// The link to the log's parent, if that is [elsewhere][LogLocation].
    static final String LOG_LINK = "wal";

    /// Without backups, certificates and whatever else an operator keeps there.
    public static final List<String> ALL =
            List.of(SEGMENTED_LOG, ROCKSDB_LOG, LOG_LINK, SNAPSHOTS, REVISIONS, RECOVERY);

    private Subdirectories() {}
}
