package io.balsa.micrometer.example;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.micrometer.ClientMeters;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

public class Prices {
    public static void main(String[] members) {
        var registry = new SimpleMeterRegistry();
        var meters = new ClientMeters(registry);
        try (var client = BalsaClient.of(ClientOptions.of(members).withObserver(meters));
                var prices = client.recipes().cache("prices/")) {
            meters.monitor("prices", prices);
            client.keys().put("prices/tea", "3");
            System.out.println(registry.getMetersAsString());
        }
    }
}
