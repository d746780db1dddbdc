package io.balsa.cli.snapshot;

import io.balsa.server.service.backup.snapshot.SnapshotFile.Checksum;

import picocli.CommandLine.Option;

/// `--skip-hash-check`, named as in etcdutl.
public final class ChecksumOption {
    @Option(
            names = "--skip-hash-check",
            description = {
                "Accept a file without a checksum: a copy of etcd's member/snap/db.",
                "A file that has a checksum is still verified."
            })
    private boolean isOptional;

    /// For picocli.
    public ChecksumOption() {}

    public Checksum checksum() {
        return isOptional ? Checksum.OPTIONAL : Checksum.REQUIRED;
    }
}
