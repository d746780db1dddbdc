package io.balsa.raft.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/// The name of a cluster, and the id derived from it that members compare.
public record ClusterName(String name) {
    public ClusterName {
        if (!UTF_8.newEncoder().canEncode(name)) {
            throw new IllegalArgumentException(
                    "the cluster name is not valid Unicode: it has an unpaired surrogate");
        }
    }

    public long id() {
        try {
            var digest = MessageDigest.getInstance("SHA-256").digest(name.getBytes(UTF_8));
            return ByteBuffer.wrap(digest).getLong();
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JVM supports SHA-256", impossible);
        }
    }
}
