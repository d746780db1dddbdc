package io.balsa.kv.store;

import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.command.Command.CheckpointLeases;
import io.balsa.kv.store.command.Command.Compact;
import io.balsa.kv.store.command.Command.GrantLease;
import io.balsa.kv.store.command.Command.Remaining;
import io.balsa.kv.store.command.Command.RenewLeases;
import io.balsa.kv.store.command.Command.RevokeLease;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Compare;
import io.balsa.kv.store.model.Compare.Attribute;
import io.balsa.kv.store.model.Compare.OfNumber;
import io.balsa.kv.store.model.Compare.OfValue;
import io.balsa.kv.store.model.Compare.Relation;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.RangeQuery.Order;
import io.balsa.kv.store.model.RangeQuery.Projection;
import io.balsa.kv.store.model.RangeQuery.RevisionFilter;
import io.balsa.kv.store.model.RangeQuery.Sort;
import io.balsa.kv.store.model.RangeQuery.SortBy;
import io.balsa.kv.store.model.RangeQuery.Span;
import io.balsa.kv.store.model.SessionSerial;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Random commands over few keys, so that they collide. Deterministic for a seed.
public final class RandomCommands {
    private static final int[] KEY_BYTES = {'a', 'b', 0, 0x7f, 0x80, 0xff};

    private final SplittableRandom random;

    public RandomCommands(long seed) {
        this.random = new SplittableRandom(seed);
    }

    public Operation command() {
        return command(2);
    }

    private Operation command(int depth) {
        return switch (random.nextInt(depth == 0 ? 6 : 9)) {
            case 0, 1, 2, 3 -> put();
            case 4, 5 -> new DeleteRange(keys(), random.nextBoolean());
            default ->
                    new Txn(
                            some(2, this::compare),
                            some(3, () -> operation(depth - 1)),
                            some(3, () -> operation(depth - 1)));
        };
    }

    Compact compaction() {
        return new Compact(random.nextInt(-1, 40));
    }

    /// An operation, possibly in a session, or occasionally another command.
    ByteBuffer encoded() {
        return switch (random.nextInt(20)) {
            case 0 -> CommandFormat.encode(compaction());
            case 1, 2 -> CommandFormat.encode(leaseCommand());
            default -> CommandFormat.encode(command(), sessionSerial());
        };
    }

    Command leaseCommand() {
        return switch (random.nextInt(5)) {
            case 0, 1 -> new GrantLease(lease(), 1 + random.nextInt(100));
            case 2 -> new RevokeLease(lease());
            case 3 -> new RenewLeases(some(3, this::lease));
            default ->
                    new CheckpointLeases(
                            some(
                                    2,
                                    () ->
                                            new Remaining(
                                                    lease(),
                                                    random.nextInt(60),
                                                    random.nextInt(2))));
        };
    }

    private long lease() {
        return 1L + random.nextInt(4);
    }

    RangeQuery query() {
        return new RangeQuery(
                keys(),
                random.nextInt(3) == 0 ? random.nextInt(-2, 40) : 0,
                random.nextInt(4) == 0 ? new RevisionFilter(span(), span()) : RevisionFilter.NONE,
                new Sort(one(SortBy.values()), one(Order.values())),
                random.nextInt(-1, 5),
                one(Projection.values()));
    }

    @Nullable
    public SessionSerial sessionSerial() {
        return random.nextInt(3) == 0
                ? null
                : new SessionSerial(
                        Bytes.of("s" + random.nextInt(5)),
                        random.nextInt(12),
                        random.nextInt(3) > 0,
                        random.nextInt(10),
                        random.nextBoolean() ? 0 : random.nextInt(500));
    }

    private Operation operation(int depth) {
        return random.nextInt(3) == 0 ? query() : command(depth);
    }

    private Put put() {
        var value = random.nextInt(6) == 0 ? null : bytes(random.nextInt(4));
        var lease =
                switch (random.nextInt(12)) {
                    case 0, 1, 2 -> Long.valueOf(lease());
                    case 3 -> null;
                    default -> Long.valueOf(0);
                };
        return new Put(key(), value, lease, random.nextBoolean());
    }

    private Compare compare() {
        var relation = one(Relation.values());
        return random.nextBoolean()
                ? new OfValue(keys(), relation, bytes(random.nextInt(3)))
                : new OfNumber(keys(), one(Attribute.values()), relation, random.nextInt(-1, 12));
    }

    private KeyRange keys() {
        var key = key();
        return switch (random.nextInt(6)) {
            case 0 -> KeyRange.from(key);
            case 1 -> KeyRange.prefix(key);
            case 2 -> KeyRange.ALL;
            case 3 -> new KeyRange(key, key());
            default -> KeyRange.of(key);
        };
    }

    private Span span() {
        return random.nextBoolean() ? Span.ANY : new Span(random.nextInt(12), random.nextInt(20));
    }

    private Bytes key() {
        return random.nextInt(40) == 0 ? Bytes.EMPTY : bytes(1 + random.nextInt(2));
    }

    private Bytes bytes(int size) {
        var bytes = new byte[size];
        for (var i = 0; i < size; i++) {
            bytes[i] = (byte) KEY_BYTES[random.nextInt(KEY_BYTES.length)];
        }
        return Bytes.owning(bytes);
    }

    private <T> T one(T[] constants) {
        return constants[random.nextInt(constants.length)];
    }

    private <T> List<T> some(int most, Supplier<T> each) {
        return Stream.generate(each).limit(random.nextInt(most + 1)).toList();
    }
}
