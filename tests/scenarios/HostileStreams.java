import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;

/// Calls of etcd's API that stay open while their client reads nothing: for [HostileClients].
enum HostileStreams {
    /// Wait for one lock with a long name, in a queue.
    WAITING_LOCKS("v3lockpb.Lock/Lock", 1, field(1, "x".repeat(1_000))),
    /// Watch everything since the first revision, with the pairs before each change.
    UNREAD_WATCHES("etcdserverpb.Watch/Watch", 1, field(1, everything())),
    /// Follow the leader of an election.
    UNREAD_LEADERS("v3electionpb.Election/Observe", 1, field(1, "leader")),
    /// Renew a lease that does not exist, again and again.
    UNREAD_RENEWALS("etcdserverpb.Lease/LeaseKeepAlive", 1_000, new byte[] {8, 99}),
    /// Read a small value.
    UNREAD_VALUES("etcdserverpb.KV/Range", 1, field(1, "small"));

    /// On each connection.
    private static final int CALLS = 1_000;

    private static final int SETTINGS = 4;
    private static final int END_OF_STREAM = 1;

    private final String path;
    private final int messages;
    private final byte[] message;

    HostileStreams(String path, int messages, byte[] message) {
        this.path = path;
        this.messages = messages;
        this.message = message;
    }

    /// The calls with a name such as `waiting-locks`.
    static HostileStreams named(String name) {
        return valueOf(name.toUpperCase().replace('-', '_'));
    }

    /// Begins all calls of a connection.
    void begin(DataOutputStream out) throws IOException {
        // The member may send nothing on a stream: its window is empty.
        HostileClients.writeFrame(out, SETTINGS, 0, 0, new byte[] {0, 4, 0, 0, 0, 0});
        var frame = new ByteArrayOutputStream();
        frame.writeBytes(new byte[] {0, 0, 0, (byte) (message.length >> 8), (byte) message.length});
        frame.writeBytes(message);
        for (var call = 0; call < CALLS; call++) {
            var stream = 2 * call + 1;
            HostileClients.writeHead(out, stream, "/" + path);
            for (var left = messages; left > 0; left--) {
                var flags = messages == 1 ? END_OF_STREAM : 0;
                HostileClients.writeFrame(out, 0, flags, stream, frame.toByteArray());
            }
        }
        out.flush();
    }

    /// `create_request { key: "\0" range_end: "\0" start_revision: 1 prev_kv: true }`
    private static byte[] everything() {
        return new byte[] {0x0a, 1, 0, 0x12, 1, 0, 0x18, 1, 0x30, 1};
    }

    private static byte[] field(int number, String text) {
        return field(number, text.getBytes(US_ASCII));
    }

    /// A field of protobuf with up to 16,383 bytes.
    private static byte[] field(int number, byte[] value) {
        var head =
                new byte[] {
                    (byte) (number << 3 | 2),
                    (byte) (value.length | 0x80),
                    (byte) (value.length >> 7)
                };
        var field = Arrays.copyOf(head, head.length + value.length);
        System.arraycopy(value, 0, field, head.length, value.length);
        return field;
    }
}
