package io.balsa.embedded.shop;

import io.balsa.client.BalsaClient;
import io.balsa.embedded.EmbeddedMember;

import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.inject.ConfigProperty;

import java.io.IOException;
import java.nio.file.Path;

@Singleton
class MemberProducer {
    @Produces
    @Singleton
    EmbeddedMember member(@ConfigProperty(name = "shop.data") String directory) throws IOException {
        return EmbeddedMember.start(Path.of(directory));
    }

    void stop(@Disposes EmbeddedMember member) {
        member.close();
    }

    @Produces
    @Singleton
    BalsaClient client(EmbeddedMember member) {
        return member.client(); // Closed with the member.
    }
}
