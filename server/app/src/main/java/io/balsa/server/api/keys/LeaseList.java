package io.balsa.server.api.keys;

import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.net.http.BadRequest;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.service.lease.Leases;
import io.balsa.server.service.pipeline.Request;

/// `GET /leases?id=7f&offset=500`: the number of leases whose id in hex contains `id`, and a page
/// of them with their TTLs and first keys, in Base64. The etcd API would need one request per
/// lease.
record LeaseList(Leases leases) implements HttpApi.Route {
    private static final int LEASES_MAX = 500;
    private static final int KEYS_MAX = 10;

    /// Of all keys on a page.
    private static final int KEY_BYTES_MAX = 1 << 20;

    @Override
    public Request<HttpResponse> request(HttpRequest request) throws BadRequest {
        var id = request.parameter("id").orElse("");
        var offset = request.parameter("offset").orElse("0");
        if (!offset.matches("\\d{1,9}")) {
            throw new BadRequest("offset must be a number of leases, such as 500");
        }
        var page = new Leases.Page(id, Integer.parseInt(offset), LEASES_MAX);
        // One extra key reveals whether there are more.
        return leases.summary(page, KEYS_MAX + 1).mapLarge(LeaseList::render);
    }

    private static HttpResponse render(Leases.Summary some) {
        return Json.response(
                200,
                body -> {
                    var list = body.put("total", some.total()).putArray("leases");
                    var bytesLeft = KEY_BYTES_MAX;
                    for (var entry : some.leases().entrySet()) {
                        var lease = entry.getValue();
                        var each =
                                list.addObject()
                                        .put("id", Long.toString(entry.getKey()))
                                        .put("ttl_ms", lease.ttlMillis())
                                        .put("remaining_ms", lease.remainingMillis());
                        var keys = each.putArray("keys");
                        for (var key : lease.keys()) {
                            if (keys.size() == KEYS_MAX || key.size() > bytesLeft) {
                                break;
                            }
                            bytesLeft -= key.size();
                            keys.add(key.array());
                        }
                        each.put("more", lease.keys().size() > keys.size());
                    }
                });
    }
}
