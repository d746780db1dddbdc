package io.balsa.kv.store.model;

/// Why a store rejects puts. Each is reported to clients as a [Problem].
public enum NoSpaceCause {
    STORE(
            "data and history have reached limits.store_bytes_max",
            "Compact the history, delete keys and then compact, or raise the limit"),
    INDEX(
            "the index has reached limits.index_bytes_max",
            "Compact the history, delete keys, or give all members a larger heap"),
    DISK("a member's disk is nearly full", "Compact the history, or free disk space"),
    ALARM("the NOSPACE alarm was raised manually", "Clear it with 'etcdctl alarm disarm'");

    private final String description;
    private final String remedy;

    NoSpaceCause(String description, String remedy) {
        this.description = description;
        this.remedy = remedy;
    }

    /// A clause in lower case.
    public String description() {
        return description;
    }

    /// A sentence without its period.
    public String remedy() {
        return remedy;
    }
}
