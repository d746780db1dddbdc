package io.balsa.server.kernel.lifecycle;

import static java.util.stream.Collectors.joining;

import io.balsa.server.kernel.lifecycle.Intent.Discovery;
import io.balsa.wire.v1.JoinResponse;
import io.balsa.wire.v1.JoinResponse.Newcomer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/// The processes that wait to form a cluster, in the order in which they would found it.
record Newcomers(List<Newcomer> all) {
    private static final Comparator<Newcomer> BOOTSTRAP_ORDER =
            Comparator.comparingInt(Newcomer::getPriority)
                    .reversed()
                    .thenComparing(Newcomer::getName)
                    .thenComparing(Newcomer::getPeerAddress);

    /// How a process presents itself to the others.
    ///
    /// @param origin the digest of the data that it was restored with; 0 if it has none
    static Newcomer self(Intent intent, Discovery way, long origin) {
        return Newcomer.newBuilder()
                .setName(intent.name())
                .setPriority(way.priority())
                .setPeerAddress(intent.address().toString())
                .setExpectedVoters(way.expectedVoters())
                .setOrigin(origin)
                .build();
    }

    /// This process, and those that have responded.
    static Newcomers of(Newcomer self, Survey survey) {
        var others =
                survey.responses().stream()
                        .filter(JoinResponse::hasNewcomer)
                        .map(JoinResponse::getNewcomer);
        return new Newcomers(
                Stream.concat(Stream.of(self), others).sorted(BOOTSTRAP_ORDER).toList());
    }

    int expectedVoters() {
        return all.stream().mapToInt(Newcomer::getExpectedVoters).max().orElse(0);
    }

    /// The first process with each address and each name.
    List<Newcomer> distinct() {
        var addresses = new HashSet<String>();
        var names = new HashSet<String>();
        var distinct = new ArrayList<Newcomer>();
        for (var each : all) {
            if (addresses.add(each.getPeerAddress())
                    && (each.getName().isEmpty() || names.add(each.getName()))) {
                distinct.add(each);
            }
        }
        return distinct;
    }

    List<Newcomer> restored() {
        return all.stream().filter(each -> each.getOrigin() != 0).toList();
    }

    static String describe(List<Newcomer> processes) {
        return processes.stream()
                .map(each -> each.getName() + " at " + each.getPeerAddress())
                .distinct()
                .collect(joining(", "));
    }
}
