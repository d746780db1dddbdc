package io.balsa.junit;

import io.balsa.server.Server;
import io.balsa.server.main.config.ConfigException;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.server.main.startup.StartException;

import java.util.Map;
import java.util.Set;

/// A member in this JVM. No other class refers to the server, which an older JVM cannot load.
record LocalMember(Server server) implements StartedMember {
    static StartedMember start(Map<String, String> settings) {
        try {
            return new LocalMember(Server.start(ConfigReader.withoutFile(settings)));
        } catch (ConfigException | StartException failure) {
            throw new IllegalStateException(
                    "a member failed to start: " + failure.getMessage(), failure);
        }
    }

    @Override
    public int clientPort() {
        return server.clientAddress().port();
    }

    @Override
    public Leadership leadership() {
        return Leadership.valueOf(server.leadership().name());
    }

    @Override
    public void campaign() {
        server.campaign();
    }

    @Override
    public void separateFrom(Set<Integer> members) {
        server.separateFrom(members);
    }

    @Override
    public void stop() {
        server.close();
    }

    @Override
    public void stopWithoutTransfer() {
        server.closeWithoutTransfer();
    }
}
