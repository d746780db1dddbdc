package io.balsa.junit;

import static java.util.stream.Collectors.toSet;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;
import io.balsa.server.Server;
import io.balsa.server.config.ConfigException;
import io.balsa.server.config.ConfigReader;
import io.balsa.server.startup.StartException;

import java.util.Map;
import java.util.Set;

/// A member in this JVM. No other class refers to the server, which an older JVM cannot load.
record LocalMember(Server server) implements RunningMember {
    static RunningMember start(Map<String, String> settings) {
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
        var state = server.state();
        if (state.role() instanceof Role.Leader) {
            return state.allVotersProven() ? Leadership.LEADS_ALL_VOTERS : Leadership.LEADS;
        }
        return state.leader() == null ? Leadership.UNKNOWN : Leadership.FOLLOWS;
    }

    @Override
    public void campaign() {
        server.campaign();
    }

    @Override
    public void separateFrom(Set<Integer> members) {
        server.separateFrom(members.stream().map(MemberId::of).collect(toSet()));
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
