package io.balsa.spring.example;

import io.balsa.client.BalsaClient;
import io.balsa.spring.BalsaLockRegistry;

import java.time.Duration;

public class Checkout {
    public static void main(String[] members) throws Exception {
        try (var client = BalsaClient.of(members)) {
            var locks = new BalsaLockRegistry(client.recipes(), "locks/");
            locks.executeLocked(
                    "orders/42",
                    Duration.ofSeconds(30),
                    () -> {
                        client.keys().put("orders/42", "paid");
                    });
        }
    }
}
