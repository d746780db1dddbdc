package io.balsa.shedlock.example;

import io.balsa.client.BalsaClient;
import io.balsa.shedlock.BalsaLockProvider;

import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;

import java.time.Duration;
import java.time.Instant;

public class DailyReport {
    public static void main(String[] members) {
        try (var client = BalsaClient.of(members)) {
            var executor = new DefaultLockingTaskExecutor(new BalsaLockProvider(client));
            var atMost = Duration.ofMinutes(10);
            var atLeast = Duration.ofMinutes(1);
            Runnable send = () -> client.recipes().counter("reports-sent").add(1);
            executor.executeWithLock(
                    send, new LockConfiguration(Instant.now(), "report", atMost, atLeast));
        }
    }
}
