package io.balsa.kv.store.files;

import java.io.IOException;

/// A revision file is missing, or its bytes are wrong. Unlike a failed read, this is permanent.
public final class CorruptFileException extends IOException {
    private static final long serialVersionUID = 1;

    CorruptFileException(String message) {
        super(message);
    }

    CorruptFileException(String message, Throwable cause) {
        super(message, cause);
    }
}
