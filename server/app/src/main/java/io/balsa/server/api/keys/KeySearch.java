package io.balsa.server.api.keys;

import io.balsa.kv.store.index.OrderedKeyValues;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.net.http.BadRequest;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.net.http.JsonFields;
import io.balsa.server.service.pipeline.AuditEvent;
import io.balsa.server.service.pipeline.Request;
import io.balsa.server.service.request.PermissionCheck;
import io.balsa.server.service.store.ReplicatedStore;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/// `POST /storage/search` with `{"prefix":"YXBwLw==","text":"eA==","values":true}`, in Base64: the
/// keys with `prefix` whose remainder, or optionally value, contains `text`. A local read.
///
/// `"only":"locks"` restricts it to one kind of [LeasedKeys].
///
/// Each request takes a fraction of a second, however many keys there are. The next request resumes
/// with `from`.
record KeySearch(ReplicatedStore store) implements HttpApi.Route {
    private static final int FOUND_MAX = 200;
    private static final int FOUND_BYTES_MAX = 1 << 20;

    /// The bytes that one request scans.
    private static final long BYTES_MAX = 64 << 20;

    /// The fixed cost of visiting a key-value, in equivalent bytes searched.
    private static final int KEY_VALUE_BYTES = 100;

    @Override
    public Request<HttpResponse> request(HttpRequest request) throws BadRequest {
        var fields = Json.fields(request.body());
        var prefix = bytes(fields, "prefix");
        var from = bytes(fields, "from");
        var criteria =
                new Criteria(
                        prefix.size(),
                        new SubstringSearch(bytes(fields, "text").array()),
                        fields.flag("values", false),
                        only(fields));
        fields.finish();
        var all = KeyRange.prefix(prefix);
        var rest = new KeyRange(from.compareTo(all.key()) > 0 ? from : all.key(), all.end());
        var requirement = PermissionCheck.toRead(all);
        return Request.of(call ->
                        store.scan(
                                call,
                                requirement,
                                keyValues -> {
                                    var search = new Search(criteria);
                                    keyValues.scan(rest, search);
                                    return search.response();
                                }))
                .requiring(requirement)
                .loggedAs(AuditEvent.read("search", all));
    }

    private static Bytes bytes(JsonFields fields, String name) throws BadRequest {
        try {
            return fields.has(name)
                    ? Bytes.owning(Base64.getDecoder().decode(fields.text(name)))
                    : Bytes.EMPTY;
        } catch (IllegalArgumentException _) {
            throw new BadRequest("\"%s\" must be in Base64".formatted(name));
        }
    }

    private static @Nullable LeasedKeys only(JsonFields fields) throws BadRequest {
        if (!fields.has("only")) {
            return null;
        }
        return switch (fields.text("only")) {
            case "leased" -> LeasedKeys.LEASED;
            case "locks" -> LeasedKeys.LOCKS;
            case "services" -> LeasedKeys.SERVICES;
            default -> throw new BadRequest("\"only\" must be leased, locks or services");
        };
    }

    private record Criteria(
            int prefixBytes, SubstringSearch text, boolean isInValues, @Nullable LeasedKeys only) {
        boolean matches(KeyValue keyValue) {
            if (only != null && !only.includes(keyValue)) {
                return false;
            }
            return text.occursIn(keyValue.key().array(), prefixBytes)
                    || (isInValues && text.occursIn(keyValue.value().array(), 0));
        }

        long cost(KeyValue keyValue) {
            var readsValue = isInValues || (only != null && only.readsValue(keyValue));
            return KEY_VALUE_BYTES + (readsValue ? keyValue.bytes() : keyValue.key().size());
        }
    }

    /// One request's part of a search.
    private static final class Search implements OrderedKeyValues.Visitor {
        private final Criteria criteria;
        private final List<KeyValue> found = new ArrayList<>();
        private long foundBytes;
        private long seen;
        private long bytes;
        private @Nullable Bytes next;

        Search(Criteria criteria) {
            this.criteria = criteria;
        }

        @Override
        public boolean visit(KeyValue keyValue) {
            if (found.size() == FOUND_MAX || foundBytes > FOUND_BYTES_MAX || bytes > BYTES_MAX) {
                next = keyValue.key();
                return false;
            }
            seen++;
            bytes += criteria.cost(keyValue);
            if (criteria.matches(keyValue)) {
                found.add(keyValue.withoutValue());
                foundBytes += keyValue.key().size();
            }
            return true;
        }

        HttpResponse response() {
            return Json.response(
                    200,
                    body -> {
                        var list = body.putArray("found");
                        for (var keyValue : found) {
                            var each =
                                    list.addObject()
                                            .put("key", keyValue.key().array())
                                            .put("create_revision", keyValue.createRevision())
                                            .put("mod_revision", keyValue.modRevision());
                            if (keyValue.lease() != 0) {
                                each.put("lease", Long.toString(keyValue.lease()));
                            }
                        }
                        body.put("seen", seen);
                        if (next != null) {
                            body.put("next", next.array());
                        }
                    });
        }
    }
}
