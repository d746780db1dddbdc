package io.balsa.server.service.backup.archive;

import io.balsa.kv.store.model.KeyValue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The changes of consecutive revisions, and when they happened.
///
///     changes = keyValue… 0, count mark…, leases, count ended…, isComplete
///
/// @param keyValues the result of each change, in order
public record ChangeObject(
        List<KeyValue> keyValues, List<RevisionMark> marks, LeaseChanges leases) {
    static ChangeObject read(ObjectReader in) throws IOException {
        var keyValues = in.keyValues();
        var marks = new ArrayList<RevisionMark>();
        for (var left = in.count(); left > 0; left--) {
            marks.add(in.mark());
        }
        var ttlMillis = in.leases();
        var ended = new ArrayList<Long>();
        for (var left = in.count(); left > 0; left--) {
            ended.add(in.number());
        }
        return new ChangeObject(
                keyValues, marks, new LeaseChanges(ttlMillis, ended, in.number() != 0));
    }

    /// Encodes a change object while its values are read.
    public static final class Encoder {
        private final ObjectWriter out = new ObjectWriter();

        public void add(KeyValue change) {
            out.keyValue(change);
        }

        /// The bytes so far.
        public int size() {
            return out.size();
        }

        /// Forgets what was added since it had this [#size].
        public void truncate(int size) {
            out.truncate(size);
        }

        public byte[] finish(ObjectName name, List<RevisionMark> marks, LeaseChanges leases)
                throws IOException {
            out.endKeyValues();
            out.number(marks.size());
            for (var mark : marks) {
                out.mark(mark);
            }
            out.leases(leases.ttlMillis());
            out.number(leases.ended().size());
            leases.ended().forEach(out::number);
            out.number(leases.isComplete() ? 1 : 0);
            return out.finish(name.toString());
        }
    }
}
