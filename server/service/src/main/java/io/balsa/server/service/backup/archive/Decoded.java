package io.balsa.server.service.backup.archive;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;

import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.AuthStateFormat;
import io.balsa.kv.store.files.ChangeRecords;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.server.service.backup.format.Contents;

import org.jspecify.annotations.Nullable;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;

/// The decrypted contents of an object, and how they are built.
///
/// @param auth null if it has none
public record Decoded(Contents contents, List<KeyValue> keyValues, @Nullable AuthState auth) {
    static Decoded of(Contents contents) throws IOException {
        if (contents.getLeaseIdsCount() != contents.getLeaseTtlsMsCount()) {
            throw new IOException("a lease has no TTL");
        }
        var auth = contents.getAuth();
        return new Decoded(
                contents,
                ChangeRecords.read(contents.getRecords().asReadOnlyByteBuffer()),
                auth.isEmpty() ? null : AuthStateFormat.read(new DataInputStream(auth.newInput())));
    }

    public static Contents.Builder with(ChangeRecords records) {
        return Contents.newBuilder().setRecords(UnsafeByteOperations.unsafeWrap(records.bytes()));
    }

    /// Without tokens, and without the key that signs them.
    public static ByteString encode(AuthState auth) throws IOException {
        var out = ByteString.newOutput();
        AuthStateFormat.write(
                AuthState.of(
                        auth.isEnabled(),
                        auth.revision(),
                        auth.users().values(),
                        auth.roles().values()),
                new DataOutputStream(out));
        return out.toByteString();
    }

    /// The TTLs of its leases in milliseconds, by id.
    void forEachLease(BiConsumer<Long, Long> action) {
        for (var i = 0; i < contents.getLeaseIdsCount(); i++) {
            action.accept(contents.getLeaseIds(i), contents.getLeaseTtlsMs(i));
        }
    }
}
