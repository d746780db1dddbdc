package io.balsa.server.group;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.store.Bytes;
import io.balsa.kv.store.SessionSerial;
import io.balsa.server.Sha256;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;

/// The names that the store knows the sessions of users by. Users who choose the same name have a
/// session each. Otherwise one could read the answers of another.
final class UserSessions {
    private UserSessions() {}

    static @Nullable SessionSerial of(Caller caller, @Nullable SessionSerial once) {
        var user = caller.user();
        return once == null || user == null ? once : of(user, once);
    }

    /// The same command, in a session that no other user can name.
    static SessionSerial of(String user, SessionSerial once) {
        var name = user.getBytes(UTF_8);
        var digest = Sha256.digest();
        digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(name.length).flip());
        digest.update(name);
        digest.update(once.session().buffer());
        var session = Bytes.owning(digest.digest());
        return new SessionSerial(
                session, once.serial(), once.opens(), once.answeredBelow(), once.seenRevision());
    }
}
