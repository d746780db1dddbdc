package io.balsa.server.net;

import io.balsa.server.net.http.HttpResponse;

/// A request rejected before any handler sees it. The connection is closed, because the bytes that
/// follow cannot be trusted.
final class HttpRejection extends Exception {
    private static final long serialVersionUID = 1;

    /// A reason may quote the request.
    private static final int REASON_CHARACTERS_MAX = 256;

    private final int status;

    HttpRejection(int status, String why) {
        super(
                why.length() > REASON_CHARACTERS_MAX
                        ? why.substring(0, REASON_CHARACTERS_MAX) + "…"
                        : why,
                null,
                false,
                false);
        this.status = status;
    }

    HttpResponse response() {
        return HttpResponse.error(status, String.valueOf(getMessage()));
    }
}
