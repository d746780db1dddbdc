package io.balsa.springboot;

import io.balsa.client.BalsaClient;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/// Adds the cluster's availability to the application's health, under `balsa`.
@AutoConfiguration(after = BalsaAutoConfiguration.class)
@ConditionalOnClass(HealthIndicator.class)
@ConditionalOnProperty(name = "management.health.balsa.enabled", matchIfMissing = true)
public final class BalsaHealthAutoConfiguration {
    @Bean
    @ConditionalOnMissingBean(name = "balsaHealthIndicator")
    HealthIndicator balsaHealthIndicator(BalsaClient client, ListableBeanFactory beans) {
        return new BalsaHealthIndicator(client, beans);
    }
}
