package io.balsa.raft.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.protobuf.ByteString;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.SecretProofs;
import io.balsa.raft.net.TransportOptions;
import io.balsa.raft.net.socket.SocketClient;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.peer.PeerListener;
import io.balsa.raft.peer.SharedSecret;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/// Checks the requests of processes that are not members, for each protocol.
@Timeout(120)
class PeerClientIT {
    private static final TransportOptions OPEN = TransportOptions.DEFAULT;
    private static final TransportOptions SECRET =
            OPEN.with(new SecretProofs(SharedSecret.of("0123456789abcdef")));
    private static final TransportOptions OTHER =
            OPEN.with(new SecretProofs(SharedSecret.of("fedcba9876543210")));

    private final AtomicInteger executions = new AtomicInteger();

    @ParameterizedTest
    @EnumSource
    void executesARequestOnceAndDeliversALateResponse(TransportKind kind) throws IOException {
        assertThat(call(kind, OPEN, OPEN)).isEqualTo("abab");
        assertThat(call(kind, SECRET, SECRET)).isEqualTo("abab");
        assertThat(executions).hasValue(2);
    }

    @ParameterizedTest
    @EnumSource
    void executesNothingWithoutTheSecret(TransportKind kind) {
        assertThatThrownBy(() -> call(kind, OPEN, SECRET)).hasMessageContaining("shared secret");
        assertThatThrownBy(() -> call(kind, OTHER, SECRET)).hasMessageContaining("shared secret");
        assertThat(executions).hasValue(0);
    }

    @ParameterizedTest
    @EnumSource
    void distrustsAMemberThatRequiresNoSecret(TransportKind kind) {
        assertThatThrownBy(() -> call(kind, SECRET, OPEN)).hasMessageContaining("shared secret");
        assertThat(executions).hasValue(0);
    }

    @ParameterizedTest
    @EnumSource
    void deliversAResponseThatHoldsALargeEntry(TransportKind kind) throws IOException {
        assertThat(call(kind, OPEN, OPEN, 2 << 20).length()).isEqualTo(4 << 20);
    }

    private String call(TransportKind kind, TransportOptions ofCaller, TransportOptions ofMember)
            throws IOException {
        return call(kind, ofCaller, ofMember, 2);
    }

    private String call(
            TransportKind kind, TransportOptions ofCaller, TransportOptions ofMember, int repeats)
            throws IOException {
        var plaintext = new PeerListener(PeerAddress.parse("127.0.0.1:0"), false, false);
        try (var member = kind.open(new Identity(1, MemberId.of(1)), Map.of(), ofMember);
                var client = new SocketClient(kind.protocol(), plaintext, ofCaller)) {
            member.serve((request, _) -> {
                executions.incrementAndGet();
                return new CompletableFuture<ByteBuffer>()
                        .completeOnTimeout(
                                UTF_8.encode(UTF_8.decode(request).toString().repeat(repeats)),
                                120,
                                MILLISECONDS);
            });
            var address = new PeerAddress("127.0.0.1", member.port());
            return client.call(address, ByteString.copyFromUtf8("ab")).join().toStringUtf8();
        }
    }
}
