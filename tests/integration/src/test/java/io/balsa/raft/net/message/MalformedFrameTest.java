package io.balsa.raft.net.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.net.protocol.FrameChecksum;
import io.balsa.raft.net.protocol.MalformedFrame;
import io.balsa.raft.testkit.contract.ExampleMessages;
import io.balsa.raft.transport.v1.Wire;
import io.balsa.raft.transport.v1.Wire.AppendEntries;
import io.balsa.raft.transport.v1.Wire.Envelope;
import io.balsa.raft.transport.v1.Wire.Frame;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.SplittableRandom;

/// Checks frames that no correct sender sends. `-Dmutations.seconds=3600` fuzzes for an hour.
class MalformedFrameTest {
    private static final long SECONDS = Long.getLong("mutations.seconds", 1);

    @Test
    void rejectsEntriesThatCannotBePartOfALog() {
        rejects(entries().setPrevious(id(-1, 10)), "term is between 0 and 2^62");
        rejects(entries().setPrevious(id(2, -10)), "index is between 0 and 2^62");
        rejects(entries().setPrevious(id(2, Long.MAX_VALUE)), "index is between 0 and 2^62");
        rejects(entries().setTerm(-1), "term is between 0 and 2^62");
        rejects(entries().setTerm(Long.MAX_VALUE), "term is between 0 and 2^62");
        rejects(entries().setCommit(-1), "commit is between 0 and 2^62");
        rejects(entries().clearTerms(), "each term has a start");
        rejects(entries().clearTerms().clearTermStarts(), "terms start where entries are");
        rejects(entries().setTermStarts(0, 1), "terms start at entries");
        rejects(entries().addTermStarts(3).addTerms(9), "terms start at entries");
        rejects(entries().addTermStarts(0).addTerms(9), "terms do not decrease along the log");
        rejects(entries().addTermStarts(1).addTerms(1), "terms do not decrease along the log");
        rejects(entries().setPrevious(id(4, 10)), "terms do not decrease along the log");
        rejects(entries().addBlanks(3), "entries are ascending and in range");
        rejects(entries().addBlanks(1).addBlanks(0), "entries are ascending and in range");
        rejects(entries().addMemberships(-1), "entries are ascending and in range");
        rejects(entries().addMemberships(1), "invalid message");
    }

    @Test
    void rejectsSizesThatDoNotAddUp() {
        rejects(entries().setPayloadBytes(2, 4), "add up");
        rejects(entries().setPayloadBytes(2, 2), "belongs to a message");
        rejects(entries().setPayloadBytes(0, -1), "add up");
        rejects(entries().setPayloadBytes(0, Integer.MAX_VALUE), "add up");
    }

    @Test
    void rejectsOtherInvalidMessages() {
        rejects(Envelope.newBuilder(), "no known message");
        rejects(
                Envelope.newBuilder().setVote(Wire.Vote.newBuilder().setTerm(-5)),
                "term is between 0 and 2^62");
        rejects(
                Envelope.newBuilder().setAppended(Wire.Appended.newBuilder().setMatched(-5)),
                "matched is between 0 and 2^62");
        rejects(
                Envelope.newBuilder().setProposalRejected(Wire.ProposalRejected.newBuilder()),
                "unknown rejection reason");
        rejects(
                Envelope.newBuilder()
                        .setProposalRejected(
                                Wire.ProposalRejected.newBuilder()
                                        .setNotLeader(Wire.NotLeader.newBuilder().setLeader(-1))),
                "a member id must be positive");
    }

    @Test
    void skipsMessagesOfLaterVersions() throws Exception {
        var unknown =
                UnknownFieldSet.newBuilder()
                        .addField(99, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                        .build();
        var frame =
                Frame.newBuilder()
                        .addEnvelopes(Envelope.newBuilder().setGroup(1).setUnknownFields(unknown))
                        .addEnvelopes(Envelope.newBuilder().setAppendEntries(entries()))
                        .setPayloads(ByteString.copyFromUtf8("abbccc"))
                        .build();

        assertThat(MessageDecoder.messages(Frame.parseFrom(frame.toByteArray()))).hasSize(1);
    }

    @Test
    void rejectsCorruptFrames() throws IOException {
        var intact = intactFrame();
        for (int place = 0; place < intact.length; place++) {
            var corrupt = intact.clone();
            corrupt[place] ^= 0x20;
            assertThatThrownBy(() -> Frames.parse(corrupt)).isInstanceOf(MalformedFrame.class);
        }
        assertThatThrownBy(() -> Frames.parse(new byte[0])).isInstanceOf(MalformedFrame.class);
    }

    /// Any bytes, even with a correct checksum, are either rejected as malformed or decoded as
    /// messages.
    @Test
    void failsOnlyWithMalformedFrame() throws IOException {
        var random = new SplittableRandom(Long.getLong("mutations.seed", 1));
        var intact = intactFrame();
        var body = Arrays.copyOf(intact, intact.length - FrameChecksum.FIELD_BYTES);
        var rejected = 0;
        var read = 0;
        var end = System.nanoTime() + Duration.ofSeconds(SECONDS).toNanos();
        while (System.nanoTime() < end || rejected < 100) {
            var corrupt = body.clone();
            for (int flips = random.nextInt(1, 4); flips > 0; flips--) {
                corrupt[random.nextInt(corrupt.length)] = (byte) random.nextInt();
            }
            try {
                MessageDecoder.messages(Frame.parseFrom(corrupt));
                read++;
            } catch (MalformedFrame | InvalidProtocolBufferException _) {
                rejected++;
            }
        }
        assertThat(read).isPositive();
    }

    private static byte[] intactFrame() {
        var messages =
                ExampleMessages.all().stream()
                        .map(message -> OutboundMessage.of(GroupId.FIRST, message))
                        .toList();
        return MessageEncoder.frameOf(Frame.newBuilder(), messages).toByteArray();
    }

    private static void rejects(AppendEntries.Builder entries, String why) {
        rejects(Envelope.newBuilder().setAppendEntries(entries), why);
    }

    private static void rejects(Envelope.Builder envelope, String why) {
        var frame =
                Frame.newBuilder()
                        .addEnvelopes(envelope)
                        .setPayloads(ByteString.copyFromUtf8("abbccc"))
                        .build();
        assertThatThrownBy(() -> MessageDecoder.messages(frame))
                .isInstanceOf(MalformedFrame.class)
                .hasMessageContaining(why);
    }

    /// Three commands of term 3 after 2/10.
    private static AppendEntries.Builder entries() {
        return AppendEntries.newBuilder()
                .setTerm(3)
                .setPrevious(id(2, 10))
                .addPayloadBytes(1)
                .addPayloadBytes(2)
                .addPayloadBytes(3)
                .addTermStarts(0)
                .addTerms(3);
    }

    private static Wire.EntryId id(long term, long index) {
        return Wire.EntryId.newBuilder().setTerm(term).setIndex(index).build();
    }
}
