package io.balsa.server.kernel.lifecycle;

/// What the [LifecycleRules] advise an operator to do. `RemediesTest` follows the advice.
final class Remedies {
    static final String ALL_INITIAL_MEMBERS =
            "A new cluster needs all its initial members, because an empty member cannot tell it"
                    + " from one whose disks were lost. Start them or, if they run, fix the"
                    + " addresses, the network or the certificates. Only if they are lost:"
                    + " if this cluster has never served, stop the others, empty their data"
                    + " directories, and start them with fewer initial members or a lower --expect;"
                    + " if it has, start the member that still has its data with cluster.force_new";

    static final String MAJORITY_OR_FORCE =
            "Its cluster has served, but this member has no data, and does not vote. Start a"
                    + " majority of the members with their data or, if that is lost, the one"
                    + " with the highest last index with cluster.force_new";

    static final String FORCE =
            "To go on without the missing writes, start this member with cluster.force_new. Before"
                    + " that, 'balsa data salvage' may still find some of them in its"
                    + " revision files";

    static final String SALVAGE =
            "Keep a copy of the data directory, and restore a backup, or else the file that 'balsa"
                    + " data salvage' makes of it";

    private Remedies() {}

    static String lostWrites(long member) {
        return ("acknowledged writes are lost: member %d has committed other entries than its"
                        + " cluster, because a voter returned with an older copy of its data. A"
                        + " member stops if the leader or a majority has another history. Save its"
                        + " data with 'balsa data salvage', and review any dropped entries in its"
                        + " recovery directory. Then replace it")
                .formatted(member);
    }
}
