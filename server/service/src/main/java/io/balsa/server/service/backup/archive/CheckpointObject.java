package io.balsa.server.service.backup.archive;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The whole state at the end of a change object. It is uploaded after the objects that it names.
///
///     checkpoint = mark, leases, count (name:bytes first:address last:address bytes live:bytes)…
///     address    = revision subRevision
///
/// @param mark includes the users and roles
/// @param leases the TTL in milliseconds, by id
public record CheckpointObject(
        RevisionMark mark, Map<Long, Long> leases, List<ValueObject> values) {
    static CheckpointObject read(ObjectReader in) throws IOException {
        var mark = in.mark();
        if (mark.auth() == null) {
            throw new IOException("it lacks the users and roles");
        }
        var leases = in.leases();
        var values = new ArrayList<ValueObject>();
        for (var left = in.count(); left > 0; left--) {
            values.add(ValueObject.readReference(in));
        }
        return new CheckpointObject(mark, leases, values);
    }

    byte[] encode(ObjectName name) throws IOException {
        var out = new ObjectWriter();
        out.mark(mark);
        out.leases(leases);
        out.number(values.size());
        values.forEach(each -> each.writeReference(out));
        return out.finish(name.toString());
    }
}
