package io.balsa.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.List;

/// The example in docs/use/junit.md.
class ShopIT {
    @RegisterExtension static final BalsaCluster balsa = BalsaCluster.ofThree();

    @Test
    void keepsItsOrdersWhenTheLeaderStops() throws Exception {
        var shop = new Shop(balsa.endpoints());
        shop.order("Ada");
        balsa.leader().stop();
        assertThat(shop.orders()).containsExactly("Ada");
    }

    private static final class Shop {
        private final String[] endpoints;

        Shop(String[] endpoints) {
            this.endpoints = endpoints;
        }

        void order(String customer) {
            try (var client = BalsaClient.of(endpoints)) {
                client.keys().put("order", customer);
            }
        }

        List<String> orders() {
            try (var client = BalsaClient.of(endpoints)) {
                return client.keys().text("order").stream().toList();
            }
        }
    }
}
