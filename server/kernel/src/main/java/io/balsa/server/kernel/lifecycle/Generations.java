package io.balsa.server.kernel.lifecycle;

import io.balsa.raft.model.Ballot;
import io.balsa.wire.v1.JoinResponse;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// How old the data directories of a cluster are, as far as one member knows. An older copy of a
/// directory, such as the snapshot of a volume, looks like a member that lags. Only its peers can
/// tell them apart: see [OlderCopyRules].
///
/// A member raises its generation while it is caught up with a leader, and shows the new one only
/// once that is durable. So no member knows a higher generation of another than that one has,
/// unless its directory went back.
///
/// @param own [#NEW] in a directory that began empty, until it is first raised
/// @param known the highest that it has heard of, by member id, also for its own id
record Generations(long own, SortedMap<Long, Long> known) {
    static final Generations NONE = new Generations(0, Collections.emptySortedMap());

    /// Peers may know a generation of the disk that such a directory replaces. It is no copy of
    /// that one, and Raft does not count it before it has caught up.
    static final long NEW = -1;

    /// The place of [#own] in the file. No member has this id.
    private static final long OWN = 0;

    /// Reads what [#lines] has returned, some of which may be missing.
    static Generations parse(List<List<String>> lines) {
        var all = new TreeMap<Long, Long>();
        lines.forEach(
                words -> all.put(Long.valueOf(words.getFirst()), Long.valueOf(words.getLast())));
        return new Generations(all.getOrDefault(OWN, 0L), all.tailMap(OWN, false));
    }

    List<String> lines() {
        var lines = new ArrayList<>(List.of(OWN + " " + own));
        known.forEach((member, generation) -> lines.add(member + " " + generation));
        return lines;
    }

    /// Adds what other members of the cluster say.
    ///
    /// @param members the ids to keep
    Generations with(List<JoinResponse> others, Set<Long> members) {
        var all = new TreeMap<>(known);
        for (var other : others) {
            var told = new TreeMap<>(other.getKnownGenerationsMap());
            told.merge(other.getMemberId(), other.getGeneration(), Math::max);
            told.values().removeIf(generation -> generation <= 0 || generation > Ballot.TERM_MAX);
            told.forEach((member, generation) -> all.merge(member, generation, Math::max));
        }
        all.keySet().retainAll(members);
        return new Generations(own, all);
    }

    /// With a generation for member `self` that none of its copies has had.
    Generations raised(long self) {
        return new Generations(Math.max(own, known.getOrDefault(self, 0L)) + 1, known);
    }
}
