package io.balsa.server.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519KeyFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;

import io.balsa.server.service.backup.archive.DamagedObjectException;
import io.balsa.server.service.backup.archive.ObjectStore;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;

import javax.crypto.spec.SecretKeySpec;

/// Stores each object in the [age format](https://age-encryption.org/v1). Names are not encrypted.
final class EncryptedObjectStore implements ObjectStore {
    /// Covers the header, and the tags of a full object.
    private static final int OVERHEAD_BYTES = 4_096;

    private final ObjectStore store;
    private final RecipientStanzaWriter recipient;
    private final List<RecipientStanzaReader> identities = new ArrayList<>();

    /// @param secretKeys the first encrypts, and all decrypt
    EncryptedObjectStore(ObjectStore store, List<String> secretKeys)
            throws GeneralSecurityException {
        this.store = store;
        for (var key : secretKeys) {
            identities.add(X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(key));
        }
        var secret = new SecretKeySpec(secretKeys.getFirst().getBytes(UTF_8), "X25519");
        var publicKey = new X25519KeyFactory().translateKey(secret);
        this.recipient =
                X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(
                        new String(publicKey.getEncoded(), UTF_8));
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        var encrypted = new ByteArrayOutputStream(content.length + OVERHEAD_BYTES);
        try (var channel =
                new StandardEncryptingChannelFactory()
                        .newEncryptingChannel(Channels.newChannel(encrypted), List.of(recipient))) {
            Channels.newOutputStream(channel).write(content);
        } catch (GeneralSecurityException failure) {
            throw new IOException("cannot encrypt " + name, failure);
        }
        store.put(name, encrypted.toByteArray());
    }

    @Override
    public byte[] get(String name) throws IOException {
        var encrypted = Channels.newChannel(new ByteArrayInputStream(store.get(name)));
        try (var channel =
                new StandardDecryptingChannelFactory()
                        .newDecryptingChannel(encrypted, identities)) {
            return Channels.newInputStream(channel).readAllBytes();
        } catch (GeneralSecurityException | IOException | RuntimeException failure) {
            throw new DamagedObjectException(
                    name, "is damaged, or it is not encrypted with this key", failure);
        }
    }

    @Override
    public List<String> list(String directory, String after, int namesMax) throws IOException {
        return store.list(directory, after, namesMax);
    }

    @Override
    public void delete(List<String> names) throws IOException {
        store.delete(names);
    }

    @Override
    public void close() {
        store.close();
    }
}
