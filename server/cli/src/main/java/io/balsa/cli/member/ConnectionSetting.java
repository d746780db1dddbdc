package io.balsa.cli.member;

import java.util.Locale;

/// A setting of a connection. Its flag, variables and key in a context are named after it.
public enum ConnectionSetting {
    ENDPOINTS,
    TLS_DIR,
    CACERT,
    CERT,
    KEY,
    USER,
    PASSWORD,
    PASSWORD_FILE,
    ADMIN_TOKEN_FILE;

    /// Its name in a context, and as a flag without the dashes.
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Whether its value is the path of a file or a directory.
    public boolean isPath() {
        return this != ENDPOINTS && this != USER && this != PASSWORD;
    }
}
