package io.balsa.cli.keys;

import io.balsa.client.Consistency;

import picocli.CommandLine.Option;

import java.util.List;

/// The option `--consistency` of a read.
public final class ConsistencyOption {
    @Option(
            names = "--consistency",
            defaultValue = "linearizable",
            completionCandidates = ConsistencyOption.Names.class,
            description = {
                "linearizable sees every previously acknowledged write;",
                "follower gives the same guarantee, but is served by a follower;",
                "local reads one member's state, which may be stale, and works without a leader",
                "(default: ${DEFAULT-VALUE})."
            })
    private Consistency consistency = Consistency.LINEARIZABLE;

    public Consistency consistency() {
        return consistency;
    }

    /// The values, for completion in the shell.
    static final class Names extends java.util.ArrayList<String> {
        private static final long serialVersionUID = 1;

        Names() {
            super(List.of("linearizable", "follower", "local"));
        }
    }
}
