package io.balsa.raft.host;

import static java.util.Objects.requireNonNull;

import io.balsa.base.Disk;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;

/// Remembers the last deleted replica of each group, so that a late message does not bring it back.
/// That also determines the member id of the current replica.
///
/// A tombstone is an empty file, `<group>_<member>.deleting` while the replica's data is being
/// deleted, and `.deleted` afterwards. Only the control lane changes them.
final class Tombstones {
    private static final Pattern NAME = Pattern.compile("(-?\\d+)_(\\d+)\\.(deleting|deleted)");

    private final MemberId host;
    private final Disk disk;
    private final Map<GroupId, MemberId> deleted = new ConcurrentHashMap<>();
    private final Map<GroupId, MemberId> unfinished = new LinkedHashMap<>();

    Tombstones(MemberId host, Disk disk) throws IOException {
        this.host = host;
        this.disk = disk;
        for (var name : disk.list()) {
            var parts = NAME.matcher(name);
            if (parts.matches()) {
                var group = new GroupId(Long.parseLong(parts.group(1)));
                var member = MemberId.of(Long.parseLong(parts.group(2)));
                deleted.merge(group, member, BinaryOperator.maxBy(MemberId::compareTo));
                if (parts.group(3).equals("deleting")) {
                    unfinished.merge(group, member, BinaryOperator.maxBy(MemberId::compareTo));
                }
            }
        }
        // A failure may have left an earlier one, whose data a later deletion has covered.
        unfinished.entrySet().removeIf(each -> !each.getValue().equals(deleted.get(each.getKey())));
    }

    /// The member id of the group's current or next replica. Can be called on any thread.
    MemberId memberOf(GroupId group) {
        var last = deleted.get(group);
        return last == null ? host : ReplicaIds.next(last);
    }

    /// The groups whose data still has to be deleted.
    List<GroupId> unfinished() {
        return List.copyOf(unfinished.keySet());
    }

    boolean isUnfinished(GroupId group) {
        return unfinished.containsKey(group);
    }

    /// Durably marks the replicas up to `member` as deleted. No deletion may be unfinished.
    void begin(GroupId group, MemberId member) throws IOException {
        disk.grow(name(group, member, "deleting")).close();
        unfinished.put(group, member);
        var previous = deleted.put(group, member);
        try {
            if (previous != null) {
                disk.delete(name(group, previous, "deleted"));
            }
        } catch (IOException ignored) {
            // Only the latest one counts.
        }
    }

    /// Durably records that the data is gone. Data found from now on is the next replica's.
    void finish(GroupId group) throws IOException {
        var member = requireNonNull(unfinished.get(group));
        var deleting = name(group, member, "deleting");
        disk.grow(deleting).close(); // A failed attempt may have renamed it.
        disk.rename(deleting, name(group, member, "deleted"));
        unfinished.remove(group);
    }

    private static String name(GroupId group, MemberId member, String state) {
        return group.value() + "_" + member + "." + state;
    }
}
