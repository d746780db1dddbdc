package io.balsa.vertx;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.client.KeyValue;

import java.net.URLDecoder;
import java.net.URLEncoder;

/// The names of the keys that the nodes of a Vert.x cluster share.
///
/// @param prefix their common prefix
record KeyNames(String prefix) {
    String nodes() {
        return prefix + "nodes/";
    }

    String subscriptions() {
        return prefix + "subscriptions/";
    }

    /// The key prefix of the subscriptions to this address.
    String subscriptions(String address) {
        return subscriptions() + encoded(address) + "/";
    }

    /// Whether a key under [#nodes] or [#subscriptions] belongs to a node. Other keys are ignored.
    boolean isOfNode(KeyValue keyValue) {
        var slashes = keyValue.name().substring(prefix.length()).chars().filter(c -> c == '/');
        return keyValue.lease() != 0
                && slashes.count() == (keyValue.name().startsWith(nodes()) ? 1 : 3);
    }

    /// The address to which the key of a subscription belongs.
    String address(String subscription) {
        var begin = subscriptions().length();
        return URLDecoder.decode(
                subscription.substring(begin, subscription.indexOf('/', begin)), UTF_8);
    }

    String map(String name) {
        return prefix + "maps/" + encoded(name) + "/";
    }

    String lock(String name) {
        return prefix + "locks/" + encoded(name);
    }

    String counter(String name) {
        return prefix + "counters/" + encoded(name);
    }

    /// Escapes slashes, so that no name is nested under another.
    private static String encoded(String name) {
        return URLEncoder.encode(name, UTF_8);
    }
}
