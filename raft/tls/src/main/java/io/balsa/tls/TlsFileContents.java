package io.balsa.tls;

import static java.util.Objects.requireNonNull;

import io.balsa.tls.TlsFiles.Part;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// The content of the files at one instant. Two are equal if no byte has changed.
///
/// @param contents the content of each part, except for the revocation list
/// @param source where it was read from
record TlsFileContents(Map<Part, Content> contents, TlsFiles source) {
    /// Larger than any certificate chain or CA bundle.
    static final int BYTES_MAX = 4 << 20;

    /// A file with its content.
    record Content(Path file, ByteBuffer bytes) {
        byte[] toArray() {
            var copy = new byte[bytes.remaining()];
            bytes.duplicate().get(copy);
            return copy;
        }
    }

    static TlsFileContents read(TlsFiles files) throws TlsException {
        var contents = new EnumMap<Part, Content>(Part.class);
        var own = files.own();
        if (own != null) {
            contents.put(Part.CERTIFICATE, read(Part.CERTIFICATE, own.certificate()));
            contents.put(Part.KEY, read(Part.KEY, own.key()));
        }
        var outbound = files.outbound();
        if (outbound != null) {
            contents.put(
                    Part.OUTBOUND_CERTIFICATE,
                    read(Part.OUTBOUND_CERTIFICATE, outbound.certificate()));
            contents.put(Part.OUTBOUND_KEY, read(Part.OUTBOUND_KEY, outbound.key()));
        }
        var authorities = files.authorities();
        if (authorities != null) {
            contents.put(Part.AUTHORITIES, read(Part.AUTHORITIES, authorities));
        }
        return new TlsFileContents(contents, files);
    }

    static Content read(Part part, Path file) throws TlsException {
        try (InputStream in = Files.newInputStream(file)) {
            var bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw new TlsException(
                        part,
                        "%s is larger than %d bytes: specify a PEM file".formatted(file, BYTES_MAX),
                        null);
            }
            return new Content(file, ByteBuffer.wrap(bytes));
        } catch (NoSuchFileException missing) {
            throw new TlsException(
                    part,
                    "%s does not exist: create it, or correct the path".formatted(file),
                    missing);
        } catch (AccessDeniedException denied) {
            throw new TlsException(
                    part,
                    ("%s: permission denied: make it readable for the user that runs"
                                    + " this process")
                            .formatted(file),
                    denied);
        } catch (IOException broken) {
            throw new TlsException(
                    part,
                    "%s cannot be read (%s): specify a readable file"
                            .formatted(file, broken.getMessage()),
                    broken);
        }
    }

    /// What changes when a certificate, a key or the revocation list is written. Reads no file.
    static List<Object> stamps(TlsFiles files) {
        return Stream.concat(
                        Stream.of(files.own(), files.outbound())
                                .filter(Objects::nonNull)
                                .flatMap(each -> Stream.of(each.certificate(), each.key())),
                        Stream.ofNullable(files.revocations()))
                .map(TlsFileContents::stamp)
                .toList();
    }

    private static Object stamp(Path file) {
        try {
            var found = Files.readAttributes(file, BasicFileAttributes.class);
            return Arrays.asList(found.fileKey(), found.lastModifiedTime(), found.size());
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    boolean hasAuthoritiesOf(TlsFileContents other) {
        return Objects.equals(contents.get(Part.AUTHORITIES), other.contents.get(Part.AUTHORITIES));
    }

    boolean has(Part part) {
        return contents.containsKey(part);
    }

    Path file(Part part) {
        return requireNonNull(contents.get(part)).file;
    }

    byte[] bytes(Part part) {
        return requireNonNull(contents.get(part)).toArray();
    }
}
