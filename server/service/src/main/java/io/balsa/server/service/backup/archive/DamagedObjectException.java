package io.balsa.server.service.backup.archive;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/// An object is missing or unreadable, although its store works. Retrying does not help.
public final class DamagedObjectException extends IOException {
    private static final long serialVersionUID = 1;

    private final String name;
    private boolean needsOtherKey;

    /// @param problem completes the sentence "NAME …"
    public DamagedObjectException(String name, String problem, @Nullable Throwable cause) {
        super(name + " " + problem, cause);
        this.name = name;
    }

    public static DamagedObjectException missing(String name) {
        return new DamagedObjectException(name, "is missing", null);
    }

    /// The object may be intact, but the keys at hand do not fit it.
    static DamagedObjectException ofKey(String name, String problem) {
        var failure = new DamagedObjectException(name, problem, null);
        failure.needsOtherKey = true;
        return failure;
    }

    boolean needsOtherKey() {
        return needsOtherKey;
    }

    /// The object's name in its store.
    public String name() {
        return name;
    }
}
