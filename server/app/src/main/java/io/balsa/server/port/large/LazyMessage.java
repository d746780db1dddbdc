package io.balsa.server.port.large;

import static com.google.protobuf.CodedOutputStream.computeTagSize;
import static com.google.protobuf.CodedOutputStream.computeUInt64SizeNoTag;
import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;
import static com.google.protobuf.WireFormat.WIRETYPE_VARINT;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;

import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// A protobuf message as a tree, whose leaves are built only when it is their turn to be encoded.
public sealed interface LazyMessage {

    /// The size of its protobuf encoding in bytes.
    long size();

    /// A message that fits in memory.
    ///
    /// @param content may read the disk
    /// @param encoder appends the protobuf encoding of `content`. May read the disk
    record Leaf(long size, Supplier<Message> content, Consumer<ByteBuffer> encoder)
            implements LazyMessage {
        /// A leaf that is built in order to be encoded.
        public Leaf(long size, Supplier<Message> content) {
            this(size, content, target -> target.put(content.get().toByteArray()));
        }
    }

    /// A message with one large field.
    ///
    /// @param head has all other fields
    /// @param children the values of `field`; exactly one unless it is repeated
    record Parent(long size, Message head, FieldDescriptor field, List<LazyMessage> children)
            implements LazyMessage {}

    /// A message that has been built already.
    static LazyMessage of(Message message) {
        return new Leaf(message.getSerializedSize(), () -> message);
    }

    /// `head`, with `child` as the value of the field with this number.
    static LazyMessage of(Message head, int field, LazyMessage child) {
        return of(head, field, List.of(child), same -> same);
    }

    /// `head`, with a value for each item in the repeated field with this number.
    ///
    /// @param child must be cheap: it is called again when the item is encoded, so that the message
    ///   needs no memory per item
    static <T> LazyMessage of(
            Message head, int field, List<T> items, Function<T, LazyMessage> child) {
        if (items.isEmpty()) {
            return of(head);
        }
        var children =
                new AbstractList<LazyMessage>() {
                    @Override
                    public LazyMessage get(int index) {
                        return child.apply(items.get(index));
                    }

                    @Override
                    public int size() {
                        return items.size();
                    }
                };
        long size = head.getSerializedSize();
        for (var each : children) {
            size += WireFields.size(field, each.size());
        }
        var descriptor = head.getDescriptorForType().findFieldByNumber(field);
        return new Parent(size, head, descriptor, children);
    }

    /// Writes protobuf fields to a buffer, for messages whose bytes come straight from the store.
    final class WireFields {
        private static final int WIRE_TYPE_BITS = 3;

        private WireFields() {}

        /// The encoded size of a field that holds a message or bytes of this size.
        public static long size(int field, long size) {
            return computeTagSize(field) + computeUInt64SizeNoTag(size) + size;
        }

        /// The encoded size of an integer field, which is left out if it is zero.
        public static int numberSize(int field, long number) {
            return number == 0 ? 0 : computeTagSize(field) + computeUInt64SizeNoTag(number);
        }

        /// Begins a field that holds a message or bytes of this size.
        public static void putLength(ByteBuffer target, int field, long size) {
            putVarint(target, field << WIRE_TYPE_BITS | WIRETYPE_LENGTH_DELIMITED);
            putVarint(target, size);
        }

        /// Writes an integer field, unless it is zero.
        public static void putNumber(ByteBuffer target, int field, long number) {
            if (number != 0) {
                putVarint(target, field << WIRE_TYPE_BITS | WIRETYPE_VARINT);
                putVarint(target, number);
            }
        }

        private static void putVarint(ByteBuffer target, long number) {
            var rest = number;
            for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
                target.put((byte) (rest | 0x80));
            }
            target.put((byte) rest);
        }
    }
}
