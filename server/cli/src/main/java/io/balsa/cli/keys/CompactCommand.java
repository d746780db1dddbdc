package io.balsa.cli.keys;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.Arguments;
import io.balsa.cli.terminal.OutputJson;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `balsa compact REVISION`.
@Command(
        name = "compact",
        description = {
            "Discards all revisions before the given one, to free space.",
            "The given revision becomes the oldest that can be read."
        })
public final class CompactCommand implements Runnable {
    @Parameters(paramLabel = "REVISION", description = "The first revision to keep.")
    private long revision;

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public void run() {
        Arguments.atLeastOne("REVISION", revision);
        var client = options.client();
        var compacted = client.keys("compacting", keys -> keys.compact(revision));
        var latest = compacted.origin().revision();
        options.print(
                OutputJson.object().put("compacted", revision).put("revision", latest),
                "revisions from %d to %d can be read%n".formatted(revision, latest));
    }
}
