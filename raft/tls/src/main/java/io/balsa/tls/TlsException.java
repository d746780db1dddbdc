package io.balsa.tls;

import io.balsa.tls.TlsFiles.Part;

import org.jspecify.annotations.Nullable;

/// TLS files cannot be used. The message names the file and says what to do.
public final class TlsException extends Exception {
    private static final long serialVersionUID = 1;

    private final Part part;

    TlsException(Part part, String message, @Nullable Exception cause) {
        super(message, cause);
        this.part = part;
    }

    /// Which file is wrong.
    public Part part() {
        return part;
    }
}
