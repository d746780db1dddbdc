package io.balsa.server.net;

import io.balsa.server.net.http.HttpResponse;

/// A refused request that no handler sees. The connection is closed, because the following bytes
/// could be anything.
final class HttpRefusal extends Exception {
    private static final long serialVersionUID = 1;

    private final int status;

    HttpRefusal(int status, String why) {
        super(why, null, false, false);
        this.status = status;
    }

    HttpResponse response() {
        return HttpResponse.error(status, String.valueOf(getMessage()));
    }
}
