package io.balsa.springboot.shop;

import io.balsa.client.BalsaClient;
import io.balsa.embedded.EmbeddedMember;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

import java.io.IOException;
import java.nio.file.Path;

@SpringBootApplication
class Shop {
    public static void main(String[] arguments) {
        SpringApplication.run(Shop.class, arguments);
    }

    @Bean
    EmbeddedMember member(@Value("${shop.data}") Path directory) throws IOException {
        return EmbeddedMember.start(directory);
    }

    @Bean(destroyMethod = "") // Closed with the member.
    BalsaClient client(EmbeddedMember member) {
        return member.client();
    }
}
