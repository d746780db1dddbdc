package io.balsa.raft.net.protocol;

import static java.util.Objects.requireNonNullElse;

import io.balsa.tls.TlsFailures;

import java.nio.channels.ClosedChannelException;
import java.util.regex.Pattern;

/// Why a stream to another member has ended, or could not be opened.
///
/// @param reason for the log. It may contain text from the other side
public record Disconnect(Kind kind, String reason) {
    /// The other side closed the connection without giving a reason.
    public static final Disconnect CLOSED = network("it closed the connection");

    private static final Pattern NETTY_DETAILS =
            Pattern.compile("^\\w+\\(\\.\\.\\) failed[^:]*: |(: getsockopt)?: \\S*/\\S+:\\d+$");

    /// What the end of a stream says about the other side.
    public enum Kind {
        /// Nothing: the connection failed, as it does if no process is running there.
        NETWORK,
        /// It closed the stream with [CloseReason#UNAVAILABLE].
        UNAVAILABLE,
        /// It is running, but one side does not accept the other, or what it sent.
        REJECTION
    }

    public static Disconnect network(String reason) {
        return new Disconnect(Kind.NETWORK, reason);
    }

    public static Disconnect rejection(String reason) {
        return new Disconnect(Kind.REJECTION, reason);
    }

    /// The other side has closed the stream, and said why.
    public static Disconnect announced(boolean isUnavailable, String reason) {
        return new Disconnect(isUnavailable ? Kind.UNAVAILABLE : Kind.REJECTION, reason);
    }

    /// The failure of a socket, or of its TLS.
    public static Disconnect of(Throwable failure) {
        var message = requireNonNullElse(failure.getMessage(), failure.toString());
        return TlsFailures.explain(failure)
                .map(Disconnect::rejection)
                .orElseGet(() ->
                        failure instanceof ClosedChannelException
                                ? CLOSED
                                : network(plain(message)));
    }

    /// Removes the system call and the address that Netty adds to the operating system's message.
    private static String plain(String message) {
        var text = NETTY_DETAILS.matcher(message).replaceAll("");
        return text.length() > 1 && Character.isLowerCase(text.charAt(1))
                ? Character.toLowerCase(text.charAt(0)) + text.substring(1)
                : text;
    }
}
