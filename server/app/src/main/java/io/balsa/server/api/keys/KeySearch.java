package io.balsa.server.api.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.balsa.kv.store.index.OrderedKeyValues;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.api.binding.Json;
import io.balsa.server.api.binding.Json.JsonFields;
import io.balsa.server.kernel.pipeline.AuditEvent;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.request.PermissionCheck;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.server.port.http.BadRequest;
import io.balsa.server.port.http.HttpRequest;
import io.balsa.server.port.http.HttpResponse;
import io.netty.buffer.Unpooled;
import io.netty.buffer.search.AbstractSearchProcessorFactory;
import io.netty.buffer.search.SearchProcessorFactory;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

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

    /// The kinds of leased keys that a [KeySearch] can be restricted to. Locks and services are
    /// ordinary keys, so they are recognized by their layout.
    enum LeasedKeys {
        /// Every key with a lease.
        LEASED,
        /// The holders and waiters of locks, elections and semaphores: `NAME/LEASE`, or
        /// `NAME/read-LEASE`.
        LOCKS,
        /// Service instances: keys whose value is an address, or JSON with one, and all keys that
        /// the Java client's registry writes.
        SERVICES;

        /// A larger value is not read.
        private static final int INSTANCE_BYTES_MAX = 16 << 10;

        private static final int UUID_LENGTH = 36;
        private static final Pattern UUID =
                Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

        /// `host:port`, an IPv4 address, or a URL.
        private static final Pattern ADDRESS =
                Pattern.compile(
                        "([\\w.-]++|\\[[\\w:.%]++]):\\d{1,5}"
                                + "|(\\d{1,3}\\.){3}\\d{1,3}"
                                + "|[\\w+]++://\\S++");

        boolean includes(KeyValue keyValue) {
            return keyValue.lease() != 0
                    && switch (this) {
                        case LEASED -> true;
                        case LOCKS -> isQueued(keyValue);
                        case SERVICES -> !isQueued(keyValue) && isInstance(keyValue);
                    };
        }

        /// Whether [#includes] may read the value.
        boolean readsValue(KeyValue keyValue) {
            return this == SERVICES
                    && keyValue.lease() != 0
                    && keyValue.valueSize() <= INSTANCE_BYTES_MAX;
        }

        private static boolean isQueued(KeyValue keyValue) {
            var key = text(keyValue.key());
            var lease = keyValue.lease();
            // Clients write the id in unsigned hex, signed hex or decimal.
            return key.endsWith("/" + Long.toHexString(lease))
                    || key.endsWith("/read-" + Long.toHexString(lease))
                    || key.endsWith("/" + Long.toString(lease, 16))
                    || key.endsWith("/" + lease);
        }

        private boolean isInstance(KeyValue keyValue) {
            if (!readsValue(keyValue)) {
                return false;
            }
            var key = text(keyValue.key());
            var value = text(keyValue.value()).strip();
            return ADDRESS.matcher(value).matches()
                    || (value.startsWith("{")
                            && (value.contains("\"Addr\"") || value.contains("\"address\"")))
                    || (keyValue.value().isText()
                            && UUID.matcher(key.substring(Math.max(0, key.length() - UUID_LENGTH)))
                                    .matches());
        }

        private static String text(Bytes bytes) {
            return new String(bytes.array(), ISO_8859_1);
        }
    }

    /// Finds a string of bytes in others, in linear time (Knuth, Morris and Pratt, 1977).
    /// `String.contains` is quadratic for a pattern that a client chooses to nearly match
    /// everywhere.
    record SubstringSearch(boolean isEmpty, SearchProcessorFactory pattern) {
        SubstringSearch(byte[] pattern) {
            this(
                    pattern.length == 0,
                    AbstractSearchProcessorFactory.newKmpSearchProcessorFactory(pattern));
        }

        /// Whether the pattern occurs in `text` at or after `from`.
        boolean occursIn(byte[] text, int from) {
            var rest = Unpooled.wrappedBuffer(text).skipBytes(from);
            return isEmpty || rest.forEachByte(pattern.newSearchProcessor()) >= 0;
        }
    }
}
