package io.balsa.simulator.network;

import io.grpc.KnownLength;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/// Converts between gRPC's streams and the bytes that cross the network.
final class Messages {
    private Messages() {}

    static byte[] encode(InputStream message) {
        try (message) {
            if (message instanceof KnownLength) {
                var bytes = new byte[message.available()];
                message.readNBytes(bytes, 0, bytes.length);
                return bytes;
            }
            return message.readAllBytes();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    static InputStream stream(byte[] bytes) {
        return new Sized(bytes);
    }

    private static final class Sized extends ByteArrayInputStream implements KnownLength {
        Sized(byte[] bytes) {
            super(bytes);
        }
    }
}
