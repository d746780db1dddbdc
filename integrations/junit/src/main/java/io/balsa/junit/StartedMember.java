package io.balsa.junit;

import java.util.Map;
import java.util.Set;

/// One run of a member, from its start until it stops, in this JVM or in a process of its own.
interface StartedMember {
    /// Starts a member in this JVM if it can run here, and otherwise in a process.
    ///
    /// @param settings by configuration key
    /// @throws IllegalStateException if it cannot start; the message says why
    static StartedMember start(Map<String, String> settings) {
        return ServerJava.find()
                .<StartedMember>map(java -> ProcessMember.start(java, settings))
                .orElseGet(() -> LocalMember.start(settings));
    }

    /// A member's view of the leadership.
    enum Leadership {
        UNKNOWN,
        FOLLOWS,
        /// Some voters cannot take part in the election of the next leader yet.
        LEADS,
        LEADS_ALL_VOTERS
    }

    int clientPort();

    Leadership leadership();

    /// Starts an election now.
    void campaign();

    /// Drops all traffic to and from exactly these members.
    void separateFrom(Set<Integer> members);

    /// Transfers leadership if it is the leader, and stops.
    void stop();

    void stopWithoutTransfer();
}
