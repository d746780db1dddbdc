package io.balsa.server.api.binding;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.store.model.Bytes;
import io.balsa.server.port.http.BadRequest;
import io.balsa.server.port.http.HttpResponse;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.Unpooled;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Reads and writes JSON. Reading is strict: duplicate names and trailing content are errors.
public final class Json {
    /// The maximum number of tokens in a request. Valid requests need few, and parsing many would
    /// delay others.
    private static final int TOKENS_MAX = 2_000;

    private static final int DEPTH_MAX = 100;

    private static final JsonMapper JSON = JsonMapper.builder(parsers(TOKENS_MAX)).build();

    private Json() {}

    /// Parsers for what clients send. They keep nothing from one request to the next: by default,
    /// Jackson would keep every field name.
    public static JsonFactory parsers(int tokensMax) {
        var limits =
                StreamReadConstraints.builder().maxTokenCount(tokensMax).maxNestingDepth(DEPTH_MAX);
        return JsonFactory.builder()
                .streamReadConstraints(limits.build())
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
                .build();
    }

    /// A response with a JSON object, whose fields `fill` adds.
    public static HttpResponse response(int status, Consumer<ObjectNode> fill) {
        var object = JSON.createObjectNode();
        fill.accept(object);
        return HttpResponse.json(status, JSON.writeValueAsBytes(object));
    }

    /// Encodes a string as UTF-8.
    ///
    /// @param name the field name, for the error message
    /// @throws BadRequest if it contains an unpaired surrogate, which UTF-8 cannot encode
    public static Bytes bytes(JsonNode text, String name) throws BadRequest {
        try {
            return Bytes.of(text.stringValue());
        } catch (IllegalArgumentException broken) {
            throw new BadRequest("\"%s\" is %s".formatted(name, broken.getMessage()));
        }
    }

    /// Adds bytes as text if they are valid UTF-8, otherwise in Base64 as `name_base64`.
    public static void put(ObjectNode object, String name, Bytes bytes) {
        if (bytes.isText()) {
            object.put(name, bytes.text());
        } else {
            object.put(name + "_base64", bytes.toArray());
        }
    }

    /// Parses an object.
    ///
    /// @throws BadRequest when it is invalid; the message says where
    public static JsonFields fields(ByteBuffer body) throws BadRequest {
        if (value(body) instanceof ObjectNode object) {
            return new JsonFields(object);
        }
        throw new BadRequest("the body must be a JSON object, as in {\"key\":\"name\"}");
    }

    /// Parses any JSON. Returns a [tools.jackson.databind.node.MissingNode] for an empty body.
    ///
    /// @throws BadRequest when it is invalid; the message says where
    public static JsonNode value(ByteBuffer body) throws BadRequest {
        try {
            return JSON.readTree(reader(body));
        } catch (JacksonException broken) {
            throw malformed(broken);
        }
    }

    /// Converts a parser error for the client.
    public static BadRequest malformed(JacksonException broken) {
        var position = broken.getLocation();
        return new BadRequest(
                "malformed JSON at line %d, column %d: %s"
                        .formatted(
                                position == null ? 1 : position.getLineNr(),
                                position == null ? 1 : position.getColumnNr(),
                                reason(broken)));
    }

    /// Decodes a body strictly, without a copy. The parser would accept some invalid UTF-8.
    public static Reader reader(ByteBuffer body) throws BadRequest {
        var rest = body.duplicate();
        var decoder = UTF_8.newDecoder();
        var chars = CharBuffer.allocate(Math.min(rest.remaining(), 4_096));
        while (rest.hasRemaining()) {
            if (decoder.decode(rest, chars.clear(), true).isError()) {
                var position = rest.position() - body.position() + 1;
                throw new BadRequest(
                        "malformed JSON: invalid UTF-8 at byte %d".formatted(position));
            }
        }
        return new InputStreamReader(new ByteBufInputStream(Unpooled.wrappedBuffer(body)), UTF_8);
    }

    /// The parser's message, without its remark on where an unfinished object began.
    private static String reason(JacksonException broken) {
        return String.valueOf(broken.getOriginalMessage())
                .replaceFirst(" \\((start marker|for \\w+ starting) at .*", "");
    }

    /// The fields of a JSON object, read by name and type. Fields that are never read are an error.
    public static final class JsonFields {
        private final ObjectNode object;
        private final TreeSet<String> known = new TreeSet<>();

        public JsonFields(ObjectNode object) {
            this.object = object;
        }

        public boolean has(String name) {
            known.add(name);
            return object.hasNonNull(name);
        }

        public String text(String name) throws BadRequest {
            return required(name, JsonNode::isString, "text").stringValue();
        }

        /// A text as UTF-8 bytes.
        public Bytes bytes(String name) throws BadRequest {
            return Json.bytes(required(name, JsonNode::isString, "text"), name);
        }

        public long number(String name) throws BadRequest {
            return required(
                            name,
                            node -> node.isIntegralNumber() && node.canConvertToLong(),
                            "an integer")
                    .longValue();
        }

        public long number(String name, long otherwise) throws BadRequest {
            return has(name) ? number(name) : otherwise;
        }

        public boolean flag(String name, boolean otherwise) throws BadRequest {
            return has(name)
                    ? required(name, JsonNode::isBoolean, "true or false").booleanValue()
                    : otherwise;
        }

        /// A field of any type.
        public JsonNode node(String name) throws BadRequest {
            return required(name, _ -> true, "any JSON value");
        }

        /// Checks that there are no other fields.
        public void finish() throws BadRequest {
            for (var field : object.properties()) {
                if (!known.contains(field.getKey())) {
                    throw new BadRequest(
                            "unknown field \"%s\"; expected one of %s"
                                    .formatted(field.getKey(), known));
                }
            }
        }

        private JsonNode required(String name, Predicate<JsonNode> type, String wanted)
                throws BadRequest {
            known.add(name);
            @Nullable JsonNode node = object.get(name);
            if (node == null || node.isNull()) {
                throw new BadRequest(
                        "the field \"%s\" is missing: expected %s".formatted(name, wanted));
            }
            if (!type.test(node)) {
                throw new BadRequest("the field \"%s\" must be %s".formatted(name, wanted));
            }
            return node;
        }
    }
}
