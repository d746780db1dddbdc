package io.balsa.vertx;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.client.Bytes;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.ClusterSerializable;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.UncheckedIOException;

/// Encodes the keys and values of Vert.x maps. Strings stay human-readable.
final class ValueFormat {
    private static final byte TEXT = 't';
    private static final byte CLUSTER_SERIALIZABLE = 'c';
    private static final byte SERIALIZABLE = 's';

    private ValueFormat() {}

    static Bytes encode(Object value) {
        if (value instanceof String text) {
            return tagged(TEXT, text.getBytes(UTF_8));
        }
        if (value instanceof ClusterSerializable own) {
            var buffer = Buffer.buffer();
            var type = own.getClass().getName().getBytes(UTF_8);
            buffer.appendInt(type.length).appendBytes(type);
            own.writeToBuffer(buffer);
            return tagged(CLUSTER_SERIALIZABLE, buffer.getBytes());
        }
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(value);
        } catch (IOException unusable) {
            throw new UncheckedIOException(
                    "%s cannot be serialized".formatted(value.getClass()), unusable);
        }
        return tagged(SERIALIZABLE, bytes.toByteArray());
    }

    private static Bytes tagged(byte kind, byte[] content) {
        return Bytes.copyOf(new byte[] {kind}).concat(Bytes.copyOf(content));
    }

    /// @param <T> what the map was declared with; its users must agree
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    static <T> T decode(Bytes bytes) {
        var content = bytes.slice(1);
        try {
            return (T)
                    switch (bytes.at(0)) {
                        case TEXT -> content.text();
                        case CLUSTER_SERIALIZABLE -> clusterSerializable(content);
                        case SERIALIZABLE -> serializable(content);
                        default ->
                                throw new IllegalArgumentException(
                                        "these bytes were not written by Vert.x: " + bytes);
                    };
        } catch (IOException | ReflectiveOperationException unknown) {
            throw new IllegalStateException(
                    "cannot deserialize a value of an unknown type", unknown);
        }
    }

    private static Object clusterSerializable(Bytes content) throws ReflectiveOperationException {
        var buffer = Buffer.buffer(content.toArray());
        var begin = Integer.BYTES + buffer.getInt(0);
        var type = type(buffer.getString(Integer.BYTES, begin));
        var value =
                type.asSubclass(ClusterSerializable.class).getDeclaredConstructor().newInstance();
        value.readFromBuffer(begin, buffer);
        return value;
    }

    private static Object serializable(Bytes content) throws IOException, ClassNotFoundException {
        try (var in = new ContextObjectInputStream(new ByteArrayInputStream(content.toArray()))) {
            return in.readObject();
        }
    }

    private static Class<?> type(String name) throws ClassNotFoundException {
        var loader = Thread.currentThread().getContextClassLoader();
        return Class.forName(
                name, true, loader == null ? ValueFormat.class.getClassLoader() : loader);
    }

    /// Resolves classes with the application's class loader.
    private static final class ContextObjectInputStream extends ObjectInputStream {
        ContextObjectInputStream(InputStream in) throws IOException {
            super(in);
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass wanted)
                throws IOException, ClassNotFoundException {
            try {
                return type(wanted.getName());
            } catch (ClassNotFoundException primitive) {
                return super.resolveClass(wanted);
            }
        }
    }
}
