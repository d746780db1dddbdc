package io.balsa.springboot;

import static java.util.Objects.requireNonNull;

import io.balsa.client.BalsaClient;
import io.balsa.client.recipes.Recipes;
import io.balsa.spring.BalsaLockRegistry;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.integration.support.locks.LockRegistry;

/// Auto-configures a client, its recipes, a lock registry, an optional leader election, and dynamic
/// configuration. Each bean backs off if the application defines its own.
@AutoConfiguration
@EnableConfigurationProperties(BalsaProperties.class)
public final class BalsaAutoConfiguration {
    /// A client for the [BalsaProperties].
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingBean(BalsaClient.class)
    static class Client {
        @Bean
        BalsaClient balsaClient(BalsaProperties properties) {
            return BalsaClient.of(properties.clientOptions());
        }
    }

    /// Locks, elections, service discovery and dynamic configuration.
    @Bean
    @ConditionalOnMissingBean
    Recipes balsaRecipes(BalsaClient client) {
        return client.recipes();
    }

    /// Locks for Spring Integration and for the application.
    @Bean
    @ConditionalOnMissingBean(LockRegistry.class)
    BalsaLockRegistry balsaLockRegistry(Recipes recipes, BalsaProperties properties) {
        var locks = properties.locks();
        return new BalsaLockRegistry(recipes.withTtl(locks.ttl()), locks.prefix());
    }

    /// Publishes Spring's `OnGrantedEvent` and `OnRevokedEvent` when the application gains or loses
    /// leadership.
    @Bean
    @ConditionalOnProperty("balsa.leader.role")
    BalsaLeaderInitiator balsaLeaderInitiator(
            AbstractApplicationContext context, Recipes recipes, BalsaProperties properties) {
        var role = requireNonNull(properties.leader()).role();
        var locks = properties.locks();
        var election = recipes.withTtl(locks.ttl()).election(locks.prefix() + role);
        return new BalsaLeaderInitiator(context, election, role);
    }

    @Bean
    SettingsReload balsaSettingsReload(AbstractApplicationContext context) {
        return new SettingsReload(context);
    }
}
