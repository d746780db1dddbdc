package io.balsa.kv.store.session;

import io.balsa.kv.store.Bytes;
import io.balsa.kv.store.KvResult;
import io.balsa.kv.store.KvResult.Rejected;
import io.balsa.kv.store.Problem;
import io.balsa.kv.store.SessionLimits;
import io.balsa.kv.store.SessionSerial;
import io.balsa.kv.store.mvcc.StateChecksum;
import io.balsa.kv.store.mvcc.StateHash;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/// Remembers answers, so that a command that is sent again is not applied again ([SessionSerial]).
///
/// Which answers are remembered depends only on the order of the log.
public final class Sessions {
    private final SessionLimits limits;

    /// From the least to the most recently used.
    private final SequencedMap<Bytes, Session> byName = new LinkedHashMap<>();

    private long digest;
    private long answerBytes;

    public Sessions(SessionLimits limits) {
        this.limits = limits;
    }

    /// The answer to a command. The command is carried out unless that was done before.
    ///
    /// @param revision the store's revision before the command
    /// @param command carries the command out
    public KvResult answer(SessionSerial sessionSerial, long revision, Supplier<KvResult> command) {
        var session = byName.get(sessionSerial.session());
        if (session == null) {
            if (!sessionSerial.opens()) {
                return new Rejected(revision, Problem.SESSION_UNKNOWN);
            }
            session = new Session(sessionSerial.session());
        }
        byName.putLast(session.name, session);
        session.forgetBelow(Math.min(sessionSerial.answeredBelow(), sessionSerial.serial()));
        if (sessionSerial.serial() < session.floor) {
            return new Rejected(revision, Problem.SERIAL_FORGOTTEN);
        }
        var first = session.answers.get(sessionSerial.serial());
        if (first != null) {
            return first;
        }
        var answer = command.get();
        session.remember(sessionSerial.serial(), answer);
        makeRoom(session);
        return answer;
    }

    /// Would [#answer] carry the command out? Changes nothing.
    public boolean isNew(SessionSerial sessionSerial) {
        var session = byName.get(sessionSerial.session());
        return session == null
                ? sessionSerial.opens()
                : sessionSerial.serial() >= session.floor
                        && !session.answers.containsKey(sessionSerial.serial());
    }

    /// A session as it was at one moment.
    public record Frozen(Bytes name, long floor, SortedMap<Long, KvResult> answers) {}

    /// All present sessions, from the least to the most recently used.
    public List<Frozen> freeze() {
        return byName.sequencedEntrySet().stream()
                .map(entry -> entry.getValue().freeze(entry.getKey()))
                .toList();
    }

    /// Replaces all sessions by `frozen`.
    public void restore(List<Frozen> frozen) {
        byName.clear();
        answerBytes = 0;
        digest = 0;
        for (var each : frozen) {
            var session = new Session(each.name());
            byName.put(each.name(), session);
            session.floor = each.floor();
            each.answers().forEach(session::remember);
        }
    }

    /// A digest of the remembered answers. Costs nothing.
    public long digest() {
        return digest;
    }

    public void digest(StateChecksum digest) {
        digest.number(byName.size());
        byName.sequencedEntrySet()
                .forEach(entry -> {
                    digest.bytes(entry.getKey());
                    entry.getValue().digest(digest);
                });
    }

    private void makeRoom(Session inUse) {
        while (byName.size() > limits.sessionsMax()
                || (answerBytes > limits.answerBytesMax() && byName.size() > 1)) {
            var quietest = byName.pollFirstEntry();
            quietest.getValue().forgetBelow(Long.MAX_VALUE);
        }
        while (inUse.answers.size() > limits.answersMax()
                || (answerBytes > limits.answerBytesMax() && inUse.answers.size() > 1)) {
            inUse.forgetBelow(inUse.answers.firstKey() + 1);
        }
    }

    private final class Session {
        final Bytes name;

        /// All answers below this serial are forgotten.
        long floor;

        final TreeMap<Long, KvResult> answers = new TreeMap<>();

        Session(Bytes name) {
            this.name = name;
        }

        void remember(long serial, KvResult answer) {
            digest += StateHash.of(name, serial, answer);
            answers.put(serial, answer);
            answerBytes += ResultSize.of(answer);
        }

        void forgetBelow(long serial) {
            floor = Math.max(floor, serial);
            while (!answers.isEmpty() && answers.firstKey() < floor) {
                var forgotten = answers.pollFirstEntry();
                digest -= StateHash.of(name, forgotten.getKey(), forgotten.getValue());
                answerBytes -= ResultSize.of(forgotten.getValue());
            }
        }

        Frozen freeze(Bytes name) {
            return new Frozen(name, floor, new TreeMap<>(answers));
        }

        void digest(StateChecksum digest) {
            digest.number(floor);
            digest.number(answers.size());
            answers.forEach((serial, answer) -> {
                digest.number(serial);
                digest.result(answer);
            });
        }
    }
}
