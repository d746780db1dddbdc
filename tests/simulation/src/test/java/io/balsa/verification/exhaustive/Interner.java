package io.balsa.verification.exhaustive;

import io.balsa.raft.core.Raft;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/// Gives everything in an exploration a number, so that equal things have the same number.
final class Interner {
    /// The renamings of members that make no difference. `renamings[0]` changes no name.
    private final long[][] renamings;

    private final Map<String, Integer> canonicalStates = new HashMap<>();
    private final Map<String, Integer> canonicalItems = new HashMap<>();
    private final Map<Integer, ExploredMemberState> states = new HashMap<>();
    private final Map<HistoryItem, Integer> numbers = new HashMap<>();
    private final List<HistoryItem> items = new ArrayList<>();
    private final List<int[]> itemCodes = new ArrayList<>();

    /// @param alike how many of the members, counted from the first, have the same role
    Interner(int members, int alike) {
        var all = new ArrayList<long[]>();
        var names = new long[members + 1];
        Arrays.setAll(names, member -> member);
        permute(names, 1, alike, all);
        renamings = all.toArray(long[][]::new);
    }

    private static void permute(long[] names, int member, int alike, List<long[]> all) {
        if (member > alike) {
            all.add(names.clone());
            return;
        }
        for (var name = 1L; name <= alike; name++) {
            var wanted = name;
            if (Arrays.stream(names, 1, member).noneMatch(taken -> taken == wanted)) {
                names[member] = name;
                permute(names, member + 1, alike, all);
            }
        }
        names[member] = member;
    }

    int renamings() {
        return renamings.length;
    }

    int memberStates() {
        return states.size();
    }

    int items() {
        return items.size();
    }

    /// The kinds of messages and facts that occurred, and the terms that had a leader.
    SortedSet<String> kinds() {
        var kinds = new TreeSet<String>();
        for (var item : items) {
            var part = item instanceof SentMessage sentMessage ? sentMessage.message() : item;
            kinds.add(part.getClass().getSimpleName());
            if (item instanceof HistoryItem.Led(_, var term)) {
                kinds.add(ledIn(term));
            }
        }
        return kinds;
    }

    /// The name in [#kinds()] for the fact that `term` had a leader.
    static String ledIn(long term) {
        return "Led in term " + term;
    }

    HistoryItem item(int number) {
        return items.get(number);
    }

    /// The numbers of an item, one for each renaming.
    int[] codes(int item) {
        return itemCodes.get(item);
    }

    int intern(HistoryItem item) {
        return numbers.computeIfAbsent(
                item,
                fresh -> {
                    items.add(fresh);
                    itemCodes.add(
                            codesOf(canonicalItems, names -> CanonicalState.of(fresh, names, 0)));
                    return items.size() - 1;
                });
    }

    /// A member with more states than this is a sign of a mistake in the search.
    private static final int STATES_MAX = 200_000;

    /// Returns the first state with the same content: `fresh` itself, or an equal one from before.
    ExploredMemberState intern(ExploredMemberState fresh, Raft raft, long now) {
        Function<long[], String> canonicalState =
                names ->
                        names[(int) fresh.started.self().value()]
                                + CanonicalState.of(fresh.outside, names, now)
                                + CanonicalState.of(raft, names, now);
        var known = states.get(canonicalStates.get(canonicalState.apply(renamings[0])));
        if (known != null) {
            return known;
        }
        if (states.size() > STATES_MAX) {
            throw new IllegalStateException(
                    "a member seems to have unboundedly many states: which new clock"
                            + " or counter of the core should CanonicalState leave out?");
        }
        fresh.codes = codesOf(canonicalStates, canonicalState);
        states.put(fresh.codes[0], fresh);
        return fresh;
    }

    private int[] codesOf(Map<String, Integer> known, Function<long[], String> canonicalState) {
        var numbers = new int[renamings.length];
        for (var at = 0; at < renamings.length; at++) {
            numbers[at] =
                    known.computeIfAbsent(canonicalState.apply(renamings[at]), _ -> known.size());
        }
        return numbers;
    }
}
