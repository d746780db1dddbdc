package io.balsa.server.main.startup;

import com.sun.management.UnixOperatingSystemMXBean;

import io.balsa.server.main.config.ServerConfig;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.util.stream.Stream;

/// Budgets the file descriptors of the process. The log comes first, because a member that cannot
/// open a segment must stop. Connections get the rest.
///
/// @param max the limit of the process
/// @param classes how many the JVM needs for the class path
record FileDescriptors(long max, int classes) {
    /// For log segments, snapshots, event loops and peer connections.
    private static final int RESERVED = 96;

    /// The minimum number of connections for a useful member.
    private static final int CONNECTIONS_MIN = 32;

    private static final Logger LOG = LoggerFactory.getLogger(FileDescriptors.class);

    /// The limits of this process; unlimited if the system does not report them.
    static FileDescriptors ofProcess() {
        var system = ManagementFactory.getOperatingSystemMXBean();
        return new FileDescriptors(
                system instanceof UnixOperatingSystemMXBean unix
                        ? unix.getMaxFileDescriptorCount()
                        : Long.MAX_VALUE,
                archives(System.getProperty("java.class.path")));
    }

    private static int archives(String classPath) {
        return (int)
                Stream.of(classPath.split(File.pathSeparator, -1))
                        .filter(entry -> entry.endsWith(".jar"))
                        .count();
    }

    private long left() {
        return max - classes - RESERVED;
    }

    /// Warns if the limit is lower than the configuration needs.
    ///
    /// @throws StartException if it is too low to run a member at all
    void check(ServerConfig config) throws StartException {
        if (left() < CONNECTIONS_MIN) {
            throw new StartException(
                    ("the open file limit is %,d, but a member needs at least %,d:"
                                    + " raise it (ulimit -n, LimitNOFILE)")
                            .formatted(max, classes + RESERVED + CONNECTIONS_MIN),
                    null);
        }
        warnOfLowLimit(config);
    }

    void warnOfLowLimit(ServerConfig config) {
        var wanted = config.portLimits().connectionsMax();
        if (clients(wanted) < wanted) {
            LOG.warn(
                    "limits.connections_max is {}, but the open file limit is {}:"
                            + " accepting at most {} client connections. Raise the limit"
                            + " (ulimit -n, LimitNOFILE), or lower limits.connections_max",
                    wanted,
                    max,
                    clients(wanted));
        }
    }

    /// How many connections the client port may accept, at most `wanted`.
    int clients(int wanted) {
        return share(wanted, 5);
    }

    /// How many connections the peer port may accept.
    int peers(int wanted) {
        return share(wanted, 2);
    }

    private int share(int wanted, int eighths) {
        return (int) Math.min(wanted, left() / 8 * eighths);
    }
}
