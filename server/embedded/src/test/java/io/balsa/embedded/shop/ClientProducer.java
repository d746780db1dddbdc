package io.balsa.embedded.shop;

import io.balsa.client.BalsaClient;

import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.inject.ConfigProperty;

@Singleton
class ClientProducer {
    @Produces
    @Singleton
    BalsaClient client(@ConfigProperty(name = "balsa.members") String members) {
        return BalsaClient.of(members.split(","));
    }

    void close(@Disposes BalsaClient client) {
        client.close();
    }
}
