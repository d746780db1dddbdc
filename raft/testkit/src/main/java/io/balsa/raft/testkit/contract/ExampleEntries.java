package io.balsa.raft.testkit.contract;

import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.spi.Entry;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// Example entries for tests of log stores. The same arguments give the same entries.
final class ExampleEntries {
    private ExampleEntries() {}

    static List<Entry> commands(long term, long firstIndex, int count) {
        var random = new SplittableRandom(firstIndex);
        var entries = new ArrayList<Entry>();
        for (var index = firstIndex; index < firstIndex + count; index++) {
            entries.add(command(new EntryId(term, index), randomBytes(random.nextInt(200))));
        }
        return entries;
    }

    static List<Entry> commandsOfSize(int bytes, long firstIndex, int count) {
        var entries = new ArrayList<Entry>();
        for (var index = firstIndex; index < firstIndex + count; index++) {
            entries.add(command(new EntryId(1, index), randomBytes(bytes)));
        }
        return entries;
    }

    static Entry command(EntryId id, byte[] payload) {
        return new Entry(id, Entry.Kind.COMMAND, ByteBuffer.wrap(payload));
    }

    static Entry membership(EntryId id, int count) {
        return new Entry(id, Entry.Kind.MEMBERSHIP, MembershipFormat.encode(voters(count)));
    }

    static Membership voters(int count) {
        var addresses = new TreeMap<MemberId, String>();
        for (var id = 1; id <= count; id++) {
            addresses.put(MemberId.of(id), "member-" + id + ":2380");
        }
        return Membership.ofVoters(addresses);
    }

    static byte[] randomBytes(int length) {
        var bytes = new byte[length];
        new SplittableRandom(length).nextBytes(bytes);
        return bytes;
    }
}
