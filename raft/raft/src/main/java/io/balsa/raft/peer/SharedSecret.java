package io.balsa.raft.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// A secret shared by all members of a cluster, so that no other process can impersonate a member.
/// Members prove that they know it by challenge and response, without sending it.
///
/// It authenticates only the handshake. An attacker who can read the network traffic can read all
/// data, and one who can modify it can hijack a connection. Only TLS protects against that. See
/// docs/operate/security.md.
public final class SharedSecret {
    /// During rotation, both the old and the new secret are valid.
    public static final int SECRETS_MAX = 2;

    /// A shorter secret could be brute-forced offline, because anyone who connects gets a proof to
    /// test guesses against.
    private static final Pattern USABLE = Pattern.compile("[\\x21-\\x7e]{16,1024}");

    private static final long FILE_BYTES_MAX = 4_096;

    private final List<String> secrets;

    private SharedSecret(List<String> secrets) {
        this.secrets = secrets;
    }

    /// One secret, or the old and the new one during rotation. Both are accepted.
    ///
    /// @param secrets 16 to 1024 visible ASCII characters each
    /// @throws IllegalArgumentException if a secret is invalid
    public static SharedSecret of(String... secrets) {
        var all = List.of(secrets);
        if (all.isEmpty()
                || all.size() > SECRETS_MAX
                || !all.stream().allMatch(secret -> USABLE.matcher(secret).matches())) {
            throw new IllegalArgumentException(
                    "a shared secret must be 16 to 1024 visible characters on one"
                            + " line, such as the output of openssl rand -hex 32; during"
                            + " rotation, a second line holds the other secret");
        }
        return new SharedSecret(all);
    }

    /// Reads `file`, with one secret per line.
    ///
    /// @throws IOException if it contains none or cannot be read; the message says what to do
    public static SharedSecret read(Path file) throws IOException {
        try {
            var text = Files.size(file) > FILE_BYTES_MAX ? "" : Files.readString(file, UTF_8);
            return of(
                    text.lines()
                            .map(String::strip)
                            .filter(line -> !line.isEmpty())
                            .toArray(String[]::new));
        } catch (CharacterCodingException | IllegalArgumentException unusable) {
            throw new IOException(
                    ("%s contains no valid shared secret: it must be 16 to 1024"
                                            + " visible characters, such as")
                                    .formatted(file)
                            + " the output of openssl rand -hex 32; during rotation, a second"
                            + " line holds the other secret",
                    unusable);
        } catch (IOException unreadable) {
            throw new IOException(
                    "%s cannot be read (%s): specify a readable file".formatted(file, unreadable),
                    unreadable);
        }
    }

    /// One secret, or two during a rotation.
    public List<String> secrets() {
        return secrets;
    }

    /// Does not show the secret.
    @Override
    public String toString() {
        return "a shared secret";
    }
}
