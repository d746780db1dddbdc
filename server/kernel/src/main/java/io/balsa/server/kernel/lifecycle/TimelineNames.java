package io.balsa.server.kernel.lifecycle;

import java.util.List;
import java.util.random.RandomGenerator;

/// The names under which clusters are backed up. A name shows which cluster wrote the timeline, so
/// a member without data can tell that its cluster has existed before.
public final class TimelineNames {
    /// A timeline, and optionally one of its branches.
    public static final String PATTERN = "[0-9a-f]{16}-[0-9a-f]{16}(?:@[0-9a-f]{16})?";

    private TimelineNames() {}

    /// A name for a new timeline of a cluster: its id, the hash of its name, and a random number.
    public static String create(long cluster, int nameHash, RandomGenerator random) {
        return "%016x-%08x%08x".formatted(cluster, nameHash, (int) random.nextLong());
    }

    /// The cluster in the name of a timeline.
    public static long clusterOf(String timelineName) {
        return Long.parseUnsignedLong(timelineName.substring(0, timelineName.indexOf('-')), 16);
    }

    /// Those of the timelines whose cluster has the same name as `cluster`. Most cluster ids begin
    /// with the hash of their name, and timelines of 0.1.0 have it only there.
    public static List<String> namedLike(long cluster, List<String> timelineNames) {
        var nameHash = "%08x".formatted(cluster >>> Integer.SIZE);
        return timelineNames.stream()
                .filter(name -> name.matches(PATTERN))
                .filter(name -> name.startsWith(nameHash) || name.contains("-" + nameHash))
                .toList();
    }
}
