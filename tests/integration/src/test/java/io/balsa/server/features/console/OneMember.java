package io.balsa.server.features.console;

import static java.util.Objects.requireNonNull;

import io.balsa.server.Server;
import io.balsa.testkit.TestCluster;
import io.grpc.ManagedChannel;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.util.Map;

/// One member for all tests of a class, because starting is slow. Each test therefore uses its own
/// keys.
final class OneMember implements BeforeAllCallback, AfterAllCallback {
    private final TestCluster members = new TestCluster();
    private final Map<String, String> settings;
    private @Nullable Server server;

    OneMember(Map<String, String> settings) {
        this.settings = settings;
    }

    Server server() {
        return requireNonNull(server);
    }

    ManagedChannel channel() {
        return members.channel(server());
    }

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        server = members.alone(settings);
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        members.afterEach(context);
    }
}
