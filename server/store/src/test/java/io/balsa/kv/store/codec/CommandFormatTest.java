package io.balsa.kv.store.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.store.RandomCommands;
import io.balsa.kv.store.auth.AuthState.TokenExpiry;
import io.balsa.kv.store.codec.CommandReader.MalformedCommandException;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.command.Command.CheckpointLeases;
import io.balsa.kv.store.command.Command.GrantLease;
import io.balsa.kv.store.command.Command.Remaining;
import io.balsa.kv.store.command.Command.RenewLeases;
import io.balsa.kv.store.command.Command.RevokeLease;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Compare;
import io.balsa.kv.store.model.Compare.Attribute;
import io.balsa.kv.store.model.Compare.OfNumber;
import io.balsa.kv.store.model.Compare.Relation;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.Quota;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.RangeQuery.Order;
import io.balsa.kv.store.model.RangeQuery.Projection;
import io.balsa.kv.store.model.RangeQuery.RevisionFilter;
import io.balsa.kv.store.model.RangeQuery.SortBy;
import io.balsa.kv.store.model.RangeQuery.Span;
import io.balsa.kv.store.model.SessionSerial;
import io.balsa.raft.model.MemberId;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

class CommandFormatTest {
    @Test
    void aPutIsItsKeyAndValueAndFiveBytes() {
        assertThat(hex(new Put(Bytes.of("key"), Bytes.of("v"), false)))
                .isEqualTo("02 01 00 06 6b6579 02 76".replace(" ", ""));
    }

    @Test
    void everyPartOfTheFormatKeepsItsBytes() {
        assertThat(hex(new Put(Bytes.of("k"), null, true))).isEqualTo("020103026b");
        assertThat(hex(new DeleteRange(KeyRange.from(Bytes.of("k")), true)))
                .isEqualTo("0202" + "01026b0200");
        assertThat(hex(txn()))
                .isEqualTo(
                        "0223"
                                + "a0c21e"
                                + "04"
                                + "22026b00c801"
                                + "3f026b000276"
                                + "02"
                                + "01"
                                + "00026b0276"
                                + "02"
                                + "04"
                                + "2301026b00"
                                + "0e"
                                + "02040608"
                                + "0a");
    }

    @Test
    void aCompactionAndAQuotaAreTheirNumbers() throws MalformedCommandException {
        var compact = new Command.Compact(300);
        var quota = new Command.SetQuota(MemberId.of(3), new Quota(300, 2, true));

        assertThat(HexFormat.of().formatHex(CommandFormat.encode(compact).array()))
                .isEqualTo("0205d804");
        assertThat(read("0205d804")).isEqualTo(compact);
        assertThat(HexFormat.of().formatHex(CommandFormat.encode(quota).array()))
                .isEqualTo("020c06d804040200");
        assertThat(read("020c06d804040200")).isEqualTo(quota);
        assertThat(read("020c06d804040202"))
                .isEqualTo(new Command.SetQuota(MemberId.of(3), new Quota(300, 2, true).absent()));
    }

    @Test
    void commandsForMembersHaveTheirBytes() throws MalformedCommandException {
        var member = MemberId.of(3);
        var commands =
                Map.of(
                        "02100602610402620263",
                        new Command.PublishMember(member, "a", List.of("b", "c")),
                        "021106020262",
                        new Command.SetPeerUrls(member, List.of("b")),
                        "021206",
                        new Command.ForgetMember(member));

        for (var command : commands.entrySet()) {
            assertThat(HexFormat.of().formatHex(CommandFormat.encode(command.getValue()).array()))
                    .isEqualTo(command.getKey());
            assertThat(read(command.getKey())).isEqualTo(command.getValue());
        }
    }

    @Test
    void commandsForLeasesHaveTheirBytes() throws MalformedCommandException {
        var commands =
                Map.of(
                        "02060e904e",
                        new GrantLease(7, 5_000),
                        "02070d",
                        new RevokeLease(-7),
                        "021304020e06",
                        new Command.ExtendTokens(2, List.of(new TokenExpiry(7, 3))),
                        "0208040e10",
                        new RenewLeases(List.of(7L, 8L)),
                        "0209020e0406",
                        new CheckpointLeases(List.of(new Remaining(7, 2, 3))));
        for (var each : commands.entrySet()) {
            assertThat(HexFormat.of().formatHex(CommandFormat.encode(each.getValue()).array()))
                    .isEqualTo(each.getKey());
            assertThat(read(each.getKey())).isEqualTo(each.getValue());
        }
        assertThat(hex(new Put(Bytes.of("k"), Bytes.of("v"), 7L, false)))
                .isEqualTo("020108026b02760e");
        assertThat(hex(new Put(Bytes.of("k"), Bytes.of("v"), null, false)))
                .isEqualTo("020104026b0276");
    }

    @Test
    void theSessionGoesBeforeTheCommand() {
        var put = new Put(Bytes.of("k"), Bytes.of("v"), false);
        var sessionSerial = new SessionSerial(Bytes.of("s"), 300, true, 299);

        assertThat(HexFormat.of().formatHex(CommandFormat.encode(put, sessionSerial).array()))
                .isEqualTo("0281" + "010273d804d604" + "00026b0276");
    }

    @Test
    void commandsRoundTripAndMatchTheirSize() throws MalformedCommandException {
        for (var seed = 0; seed < 5_000; seed++) {
            var random = new RandomCommands(seed);
            var command = random.command();
            var sessionSerial = random.sessionSerial();

            var encoded = CommandFormat.encode(command, sessionSerial);

            assertThat(encoded.remaining()).isEqualTo(CommandFormat.size(command, sessionSerial));
            var read = (Command.Execute) CommandReader.read(encoded);
            assertThat(read.operation()).isEqualTo(command);
            assertThat(read.sessionSerial()).isEqualTo(sessionSerial);
            assertThat(encoded.hasRemaining()).isFalse();
        }
    }

    @Test
    void numbersOfEverySizeAreReadBack() throws MalformedCommandException {
        for (var shift = 0; shift < Long.SIZE; shift++) {
            for (var serial : List.of(1L << shift, -1L << shift, (1L << shift) - 1)) {
                var sessionSerial = new SessionSerial(Bytes.of("s"), serial, false, ~serial);
                var encoded = CommandFormat.encode(txn(), sessionSerial);

                assertThat(CommandReader.read(encoded))
                        .isEqualTo(new Command.Execute(txn(), sessionSerial, WorkLimits.DEFAULT));
            }
        }
    }

    @Test
    void anotherFormatVersionIsUnknown() {
        assertThatThrownBy(() -> read("030100026b0276"))
                .hasMessage(Problem.UNKNOWN_FORMAT.message());
        assertThatThrownBy(() -> read("010100026b0276"))
                .hasMessage(Problem.UNKNOWN_FORMAT.message());
    }

    @Test
    void theEncodingIsCanonical() {
        var rejected =
                List.of(
                        "020100026b027600", // a byte too many
                        "020100826b0276", // a key longer than the rest
                        "02010082006b0276", // a length with a byte too many
                        "020110026b0276", // an unknown flag
                        "020108026b027600", // a lease 0
                        "02010c026b02760e", // a lease that is kept and another one
                        "0201020 26b0276".replace(" ", ""), // a value that should not be there
                        "020100016b0276", // a length below zero
                        "020600026b0276", // an unknown kind
                        "028501027302000102", // a compaction in a session
                        "020400026b0276", // a query, which is no command
                        "02810202730200000100026b0276", // a seen revision 0
                        "028104027302000100026b0276"); // an unknown flag of a session
        for (var each : rejected) {
            assertThatThrownBy(() -> read(each))
                    .as(each)
                    .hasMessage(Problem.MALFORMED_COMMAND.message());
        }
    }

    private static Txn txn() {
        var key = KeyRange.of(Bytes.of("k"));
        return new Txn(
                List.of(
                        new OfNumber(key, Attribute.MOD_REVISION, Relation.LESS, 100),
                        new Compare.OfValue(key, Relation.NOT_EQUAL, Bytes.of("v"))),
                List.of(new Put(Bytes.of("k"), Bytes.of("v"), false)),
                List.of(
                        RangeQuery.of(key)
                                .at(7)
                                .sorted(SortBy.MOD_REVISION, Order.DESCENDING)
                                .filtered(new RevisionFilter(new Span(1, 2), new Span(3, 4)))
                                .limited(5)
                                .projected(Projection.KEYS)));
    }

    private static String hex(Operation command) {
        return HexFormat.of().formatHex(CommandFormat.encode(command).array());
    }

    private static Command read(String hex) throws MalformedCommandException {
        return CommandReader.read(ByteBuffer.wrap(HexFormat.of().parseHex(hex)));
    }
}
