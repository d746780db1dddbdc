package io.balsa.vertx.example;

import io.balsa.client.BalsaClient;
import io.balsa.vertx.VertxCluster;
import io.vertx.core.Vertx;

public class Greeter {
    public static void main(String[] members) {
        try (var client = BalsaClient.of(members)) {
            var manager = new VertxCluster(client, "shop/");
            var vertx = Vertx.builder().withClusterManager(manager).buildClustered().await();
            var bus = vertx.eventBus();
            bus.consumer("greet", name -> name.reply("Hello, " + name.body())).completion().await();
            System.out.println(bus.request("greet", "Ada").await().body());
            vertx.close().await();
        }
    }
}
