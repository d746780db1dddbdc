package io.balsa.verification.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/// Mutation testing: the tests of the core must kill each of its mutants.
///
/// `mvn -Pmutants -pl tests/simulation -am test` runs all mutants. `-Dmutants.every=20` runs one in
/// twenty, `-Dmutants.only='^(Progress|Raft)'` selects them by name, and `-Dmutants.resume` skips
/// those that a previous run has tested.
class MutantsTest {
    private static final Path TABLE = Path.of("target", "mutants.txt");
    private static final double NANOS_PER_SECOND = 1e9;

    /// With fewer, another process takes longer to start than it saves.
    private static final int MUTANTS_PER_PROCESS_MIN = 10;

    /// Mutants of many kinds, each killed within a second or two. They show that this test still
    /// works.
    private static final List<String> FEW =
            List.of(
                    "Ballot.canVoteFor: votedFor == null → votedFor != null",
                    "Election.onRequestVote: granted → !(granted)",
                    "LeaderState.heartbeatNow: true → false",
                    "Membership.isQuorum: 2 → 3",
                    "Outbox.drain: addCommitted(state, effects); → {}",
                    "Progress.wantsProbe: !isProbeSent → isProbeSent");

    @Test
    @Tag("mutants")
    void killsEach() throws Exception {
        var isResuming = System.getProperty("mutants.resume") != null && Files.exists(TABLE);
        var table = isResuming ? MutantTable.found(TABLE) : MutantTable.fresh(TABLE);

        killAll(chosen(table), table, true);

        System.out.println(table.summary());
        assertThat(table.survivors()).as("mutants that no test kills").isEmpty();
    }

    @Test
    @Tag("nightly")
    void killsAFew(@TempDir Path directory) throws Exception {
        var mutants = Mutants.all();
        var chosen = new ArrayList<Integer>();
        for (var number = 0; number < mutants.size(); number++) {
            if (FEW.contains(mutants.get(number).name())) {
                chosen.add(number);
            }
        }
        assertThat(chosen)
                .as("the sample: choose other mutants where the core has changed")
                .hasSameSizeAs(FEW);
        var table = MutantTable.fresh(directory.resolve("few.txt"));

        killAll(chosen, table, false);

        assertThat(table.survivors()).isEmpty();
    }

    /// A reason for a mutant that no longer exists must be deleted.
    @Test
    @Tag("extended")
    void listsOnlyExistingMutantsAsEquivalent() throws Exception {
        var names = Mutants.all().stream().map(Mutant::name).toList();

        assertThat(names).containsAll(EquivalentMutants.read().keySet());
    }

    private static List<Integer> chosen(MutantTable tried) throws IOException {
        var mutants = Mutants.all();
        var leftOut = tried.mutants();
        leftOut.addAll(EquivalentMutants.read().keySet());
        var every = Integer.getInteger("mutants.every", 1);
        var only = Pattern.compile(System.getProperty("mutants.only", ""));
        var chosen = new ArrayList<Integer>();
        for (var number = 0; number < mutants.size(); number++) {
            var mutant = mutants.get(number);
            if (only.matcher(mutant.name()).find()
                    && Mutants.isInSample(mutant, every)
                    && !leftOut.contains(mutant.name())) {
                chosen.add(number);
            }
        }
        assertThat(chosen.size() + tried.mutants().size()).as("mutants chosen").isPositive();
        return chosen;
    }

    /// @param isChecking whether to check first that nothing fails without a mutant
    private static void killAll(List<Integer> chosen, MutantTable table, boolean isChecking)
            throws Exception {
        table.expect(chosen.size());
        var next = new AtomicInteger();
        if (chosen.isEmpty()) {
            return;
        }
        var cores =
                Math.clamp(
                        chosen.size() / MUTANTS_PER_PROCESS_MIN,
                        1,
                        Runtime.getRuntime().availableProcessors());
        try (var workers = Executors.newFixedThreadPool(cores)) {
            var shares = new ArrayList<Callable<Boolean>>();
            for (var core = 0; core < cores; core++) {
                var killer = new MutantKillerProcess(isChecking && core == 0);
                shares.add(() -> work(killer, chosen, next, table));
            }
            for (var done : workers.invokeAll(shares)) {
                done.get();
            }
        }
    }

    private static boolean work(
            MutantKillerProcess killer, List<Integer> chosen, AtomicInteger next, MutantTable table)
            throws IOException, InterruptedException {
        var mutants = Mutants.all();
        try (killer) {
            for (var at = next.getAndIncrement(); at < chosen.size(); at = next.getAndIncrement()) {
                var number = chosen.get(at);
                var begun = System.nanoTime();
                var killedBy = killer.kill(number);
                var seconds = (System.nanoTime() - begun) / NANOS_PER_SECOND;
                table.add(new MutantTable.Row(seconds, killedBy, mutants.get(number).name()));
            }
        }
        return true;
    }
}
