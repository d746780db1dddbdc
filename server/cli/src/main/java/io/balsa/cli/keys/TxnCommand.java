package io.balsa.cli.keys;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.Arguments;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.client.Bytes;
import io.balsa.client.Condition;
import io.balsa.client.KeyRange;
import io.balsa.client.Operation;
import io.balsa.client.Transaction;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/// `balsa txn`.
@Command(
        name = "txn",
        description = {
            "Atomically changes several keys if all conditions hold, exactly once.",
            "Otherwise changes nothing and exits with 1. Each option may be repeated."
        })
public final class TxnCommand implements Runnable {
    @Option(
            names = "--if-revision",
            arity = "2",
            paramLabel = "KEY REVISION",
            hideParamSyntax = true,
            description = "The key was last modified at this revision; 0 if it must not exist.")
    private List<String> revisions = new ArrayList<>();

    @Option(
            names = "--if-value",
            arity = "2",
            paramLabel = "KEY TEXT",
            hideParamSyntax = true,
            description = "The key has this value.")
    private List<String> values = new ArrayList<>();

    @Option(
            names = "--put",
            arity = "2",
            paramLabel = "KEY VALUE",
            hideParamSyntax = true,
            description = "Write a key, without a lease.")
    private List<String> puts = new ArrayList<>();

    @Option(
            names = "--update",
            arity = "2",
            paramLabel = "KEY VALUE",
            hideParamSyntax = true,
            description = "Update an existing key and keep its lease.")
    private List<String> updates = new ArrayList<>();

    @Option(names = "--delete", paramLabel = "KEY", description = "Delete a key.")
    private List<String> deletions = new ArrayList<>();

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public void run() {
        var transaction = Transaction.when(conditions()).then(changes());
        var client = options.client();
        var committed = client.keys("writing", keys -> keys.commit(transaction));
        var revision = committed.origin().revision();
        options.print(
                OutputJson.object()
                        .put("succeeded", committed.succeeded())
                        .put("revision", revision),
                committed.succeeded() ? "ok, revision %d%n".formatted(revision) : "");
        if (!committed.succeeded()) {
            throw CommandLineFailure.of(
                    ExitCode.FAILED,
                    "not written: a condition does not hold",
                    ConditionOptions.COMPARE_FAILED,
                    null);
        }
    }

    private Condition[] conditions() {
        var all = new ArrayList<Condition>();
        all.addAll(each(revisions, (key, text) -> Condition.unchangedSince(key, revision(text))));
        all.addAll(each(values, (key, text) -> Condition.value(key, Bytes.of(text))));
        return all.toArray(Condition[]::new);
    }

    private Operation[] changes() {
        var all = new ArrayList<Operation>();
        all.addAll(each(puts, (key, text) -> Operation.put(key, Bytes.of(text), 0)));
        all.addAll(each(updates, (key, text) -> Operation.putKeepingLease(key, Bytes.of(text))));
        deletions.forEach(key -> all.add(Operation.delete(KeyRange.of(Arguments.key(key)))));
        if (all.isEmpty()) {
            throw CommandLineFailure.usage("no operation given: use --put, --update or --delete");
        }
        return all.toArray(Operation[]::new);
    }

    /// @param words alternating keys and values
    private static <T> List<T> each(List<String> words, BiFunction<Bytes, String, T> form) {
        var all = new ArrayList<T>();
        for (var i = 0; i < words.size(); i += 2) {
            all.add(form.apply(Arguments.key(words.get(i)), words.get(i + 1)));
        }
        return all;
    }

    private static long revision(String typed) {
        if (!typed.matches("[0-9]{1,18}")) {
            throw CommandLineFailure.usage(
                    "--if-revision takes a key and then a number, not '%s'".formatted(typed));
        }
        return Long.parseLong(typed);
    }
}
