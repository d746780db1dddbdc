package io.balsa.verification.exhaustive;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The states that the search has visited. A state also counts as visited if a similar one was: one
/// that differs only in the names of the members, or one with more sent messages and fewer used
/// crashes. Everything that can happen from the first can happen from the second.
final class VisitedStates {
    private final Interner interner;
    private final Map<Key, List<Sent>> visited = new HashMap<>();
    private long size;

    /// How much of the bounds the path to a state has used.
    record Used(int crashes, int requests, boolean isReadRequested) {
        static final Used NOTHING = new Used(0, 0, false);

        Used and(Step step, boolean isCrash) {
            var isRead = step.equals(RequestSteps.READ_REQUEST);
            return new Used(
                    crashes + (isCrash ? 1 : 0),
                    requests + (step instanceof Step.ReceivesRequest && !isRead ? 1 : 0),
                    isReadRequested || isRead);
        }
    }

    /// The members of a state, as the numbers of their states, in order.
    private record Key(List<Integer> members, int requests, boolean isReadRequested) {}

    /// @param items the messages and facts, one bit for each
    @SuppressWarnings("ArrayRecordComponent") // They are never compared as a whole.
    private record Sent(long[] items, int crashes) {
        boolean covers(Sent other) {
            if (crashes > other.crashes) {
                return false;
            }
            for (var at = 0; at < other.items.length; at++) {
                var mine = at < items.length ? items[at] : 0;
                if ((other.items[at] & ~mine) != 0) {
                    return false;
                }
            }
            return true;
        }
    }

    VisitedStates(Interner interner) {
        this.interner = interner;
    }

    long size() {
        return size;
    }

    /// Adds a state. Returns false when it was visited before.
    boolean add(ExploredMemberState[] members, PathHistory past, Used used) {
        var codes = new int[interner.renamings()][];
        var least = 0;
        for (var renaming = 0; renaming < codes.length; renaming++) {
            codes[renaming] = codes(members, renaming);
            if (Arrays.compare(codes[renaming], codes[least]) < 0) {
                least = renaming;
            }
        }
        var key =
                new Key(
                        Arrays.stream(codes[least]).boxed().toList(),
                        used.requests,
                        used.isReadRequested);
        var known = visited.computeIfAbsent(key, _ -> new ArrayList<>(1));
        for (var renaming = least; renaming < codes.length; renaming++) {
            if (Arrays.equals(codes[renaming], codes[least])) {
                var sent = new Sent(bits(members, past, renaming), used.crashes);
                for (var earlier : known) {
                    if (earlier.covers(sent)) {
                        return false;
                    }
                }
            }
        }
        var sent = new Sent(bits(members, past, least), used.crashes);
        known.removeIf(sent::covers);
        known.add(sent);
        size++;
        return true;
    }

    private static int[] codes(ExploredMemberState[] members, int renaming) {
        var codes = new int[members.length];
        for (var at = 0; at < codes.length; at++) {
            codes[at] = members[at].codes[renaming];
        }
        Arrays.sort(codes);
        return codes;
    }

    private long[] bits(ExploredMemberState[] members, PathHistory past, int renaming) {
        var bits = new long[4];
        for (var at = 0; at < past.size(); at++) {
            if (!(past.item(at) instanceof SentMessage sentMessage)
                    || !sentMessage.isDead(durableTerm(members, sentMessage))) {
                var code = interner.codes(past.number(at))[renaming];
                if (code >= 64 * bits.length) {
                    bits = Arrays.copyOf(bits, code / 64 + 1);
                }
                bits[code / 64] |= 1L << code;
            }
        }
        return bits;
    }

    private static long durableTerm(ExploredMemberState[] members, SentMessage sentMessage) {
        return members[(int) sentMessage.to().value() - 1].outside.disk().ballot().term();
    }
}
