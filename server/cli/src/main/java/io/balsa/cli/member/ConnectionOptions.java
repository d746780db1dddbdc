package io.balsa.cli.member;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Collects the settings of a connection from flags, `BALSA_…` variables, `ETCDCTL_…` variables and
/// a context, in that order.
public final class ConnectionOptions {
    /// The prefix of etcdctl's variables.
    public static final String ETCDCTL = "ETCDCTL_";

    @Mixin private ConnectionFlags flags = new ConnectionFlags();

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "Connect with these saved settings: see 'balsa context'.")
    private @Nullable String context;

    /// The settings in this process's environment.
    public ConnectionSettings settings() {
        return settings(System.getenv());
    }

    /// The settings in an environment.
    public ConnectionSettings settings(Map<String, String> environment) {
        var sources = new ArrayList<>(List.of(flags.source()));
        var balsa = ConnectionSource.ofVariables("BALSA_", environment);
        if (context != null) {
            // As a flag, it takes precedence: no variable may redirect it to another cluster.
            sources.add(ContextFile.read(environment).context(context));
            sources.add(balsa.password());
        } else {
            sources.addAll(List.of(balsa, ConnectionSource.ofVariables(ETCDCTL, environment)));
            // The credentials of a context are not for the endpoints of another source.
            if (sources.stream().noneMatch(source -> source.has(ConnectionSetting.ENDPOINTS))) {
                var file = ContextFile.read(environment);
                file.current().map(file::context).ifPresent(sources::add);
            }
        }
        return new ConnectionSettings(sources);
    }
}
