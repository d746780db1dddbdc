package io.balsa.kv.store.model;

import org.jspecify.annotations.Nullable;

/// Why a command or query was rejected. A rejected command changes nothing.
public enum Problem {
    KEY_NOT_PROVIDED(Category.INVALID, "key is not provided"),
    /// A put that keeps the value, for a key that does not exist.
    KEY_NOT_FOUND(Category.INVALID, "key not found"),
    /// Larger than [KvLimits] allow.
    REQUEST_TOO_LARGE(Category.TOO_LARGE, "request is too large"),
    /// More than [KvLimits#operationsMax].
    TOO_MANY_OPERATIONS(Category.INVALID, "too many operations in txn request"),
    /// More than [WorkLimits#transactionKeysMax].
    TOO_MANY_KEYS(
            Category.INVALID,
            "transaction visits too many keys: use smaller ranges, or read"
                    + " outside the transaction"),
    /// [Quota#bytes] is reached.
    STORE_FULL(NoSpaceCause.STORE),
    /// [Quota#indexBytes] is reached.
    INDEX_FULL(NoSpaceCause.INDEX),
    /// See [Quota#isDiskFull].
    DISK_FULL(NoSpaceCause.DISK),
    /// See `StoreSpace.rejectsPuts`.
    ALARM_RAISED(NoSpaceCause.ALARM),
    DUPLICATE_KEY(Category.INVALID, "duplicate key given in txn request"),
    LEASE_NOT_FOUND(Category.NOT_FOUND, "requested lease not found"),
    LEASE_EXISTS(Category.CONFLICT, "lease already exists"),
    /// More than `CommandRules` allow.
    LEASE_TTL_TOO_LARGE(Category.OUT_OF_RANGE, "too large lease TTL"),
    FUTURE_REVISION(Category.OUT_OF_RANGE, "mvcc: required revision is a future revision"),
    COMPACTED(Category.OUT_OF_RANGE, "mvcc: required revision has been compacted"),
    /// Nested deeper than [Operation.Txn#DEPTH_MAX].
    TOO_DEEP(Category.INVALID, "transactions are nested too deeply"),
    USER_EMPTY(Category.UNAUTHENTICATED, "user name is empty"),
    USER_EXISTS(Category.CONFLICT, "user name already exists"),
    USER_NOT_FOUND(Category.CONFLICT, "user name not found"),
    ROLE_EMPTY(Category.INVALID, "role name is empty"),
    ROLE_EXISTS(Category.CONFLICT, "role name already exists"),
    ROLE_NOT_FOUND(Category.CONFLICT, "role name not found"),
    ROLE_NOT_GRANTED(Category.CONFLICT, "role is not granted to the user"),
    PERMISSION_NOT_GRANTED(Category.CONFLICT, "permission is not granted to the role"),
    ROOT_USER_MISSING(Category.CONFLICT, "root user does not exist"),
    ROOT_ROLE_MISSING(Category.CONFLICT, "root user does not have root role"),
    /// The user or role is required while authentication is enabled, or a permission has an empty
    /// range.
    INVALID_AUTH_MANAGEMENT(Category.INVALID, "invalid auth management"),
    /// More than `AuthEdit.ENTRIES_MAX` users, roles, or permissions of a role.
    TOO_MANY_USERS(Category.INVALID, "too many users, roles or permissions: delete some"),
    PERMISSION_DENIED(Category.PERMISSION_DENIED, "permission denied"),
    /// The token was not issued by this cluster, has expired, or predates a password change.
    INVALID_AUTH_TOKEN(Category.UNAUTHENTICATED, "invalid auth token"),
    /// The session's name is empty or too long, or the serial is out of range.
    BAD_SESSION(
            Category.INVALID, "session must have 1 to 64 bytes, and serial must be 0 to 2^63-2"),
    /// The session was never opened or has been evicted. This attempt was not applied; an earlier
    /// one may have been.
    SESSION_UNKNOWN(Category.SESSION_LOST, "session is unknown or has expired: open a new one"),
    /// The outcome for this serial has been discarded. This attempt was not applied; an earlier one
    /// may have been.
    SERIAL_FORGOTTEN(Category.SESSION_LOST, "serial is too far behind in its session"),
    /// The store cannot tell whether this write belongs to an evicted session. This attempt was not
    /// applied; an earlier one may have been.
    SESSION_NEEDS_REVISION(
            Category.SESSION_LOST,
            "too many sessions have expired to recognize a retry: send new writes with"
                    + " seen_revision, a recent revision of the store"),
    /// An earlier attempt was applied, at the revision of the result. The key-values that its
    /// response had are compacted, or too expensive to find.
    RESPONSE_GONE(Category.SESSION_LOST, "its response is no longer in the history: read the keys"),
    /// An earlier command with this serial had other keys or operations.
    SERIAL_REUSED(Category.INVALID, "serial was used for another request: use a new one"),
    /// The log entry is not a valid command.
    MALFORMED_COMMAND(Category.UNREADABLE_COMMAND, "command is malformed"),
    /// The log entry uses a command format that this version of Balsa does not support.
    UNKNOWN_FORMAT(Category.UNREADABLE_COMMAND, "command format is not supported by this version"),
    /// The changes of a `Command.Replay` are malformed, or do not fit the store's keys.
    INVALID_REPLAY(Category.INVALID, "the replayed changes do not continue this store's history"),
    /// The request needs a value that `Command.DeclareLost` covers.
    VALUE_LOST(Category.CONFLICT, "value is lost: put or delete the key without prev_kv");

    private final Category category;
    private final String message;
    private final @Nullable NoSpaceCause noSpaceCause;

    Problem(Category category, String message) {
        this.category = category;
        this.message = message;
        this.noSpaceCause = null;
    }

    Problem(NoSpaceCause cause) {
        this.category = Category.STORE_FULL;
        this.message =
                "mvcc: database space exceeded: " + cause.description() + ". " + cause.remedy();
        this.noSpaceCause = cause;
    }

    /// The category, which each API maps to its own error code.
    public Category category() {
        return category;
    }

    /// The message for clients, without a prefix. Where etcd has the same error, this is etcd's
    /// message.
    public String message() {
        return message;
    }

    /// Null unless the category is [Category#STORE_FULL].
    public @Nullable NoSpaceCause noSpaceCause() {
        return noSpaceCause;
    }

    /// Groups of problems that share an error code in each API.
    public enum Category {
        /// The request is invalid regardless of the state.
        INVALID,
        /// The request is too large.
        TOO_LARGE,
        /// A number in the request, such as a revision, is out of range.
        OUT_OF_RANGE,
        /// Something that the request needs does not exist, such as a lease.
        NOT_FOUND,
        /// The request conflicts with the current state, for example because a lease already
        /// exists.
        CONFLICT,
        /// The storage quota is exhausted.
        STORE_FULL,
        /// The client is not authenticated.
        UNAUTHENTICATED,
        /// The client lacks permission.
        PERMISSION_DENIED,
        /// The session is lost, so the outcome of an earlier attempt is unknown.
        SESSION_LOST,
        /// The log entry is not a command that this version can decode.
        UNREADABLE_COMMAND
    }
}
