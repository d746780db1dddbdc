package io.balsa.server.startup;

import com.sun.management.UnixOperatingSystemMXBean;

import io.balsa.server.config.ServerConfig;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.util.stream.Stream;

/// Distributes the file descriptors of the process. The log comes first, because a member whose log
/// gets none must end. Connections get the rest.
///
/// @param max how many the process may open
/// @param classes how many Java needs for its own files
record FileDescriptors(long max, int classes) {
    /// For segments of the log, snapshots, event loops, and connections to other members.
    private static final int RESERVED = 96;

    /// Fewer connections than this are useless.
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

    /// Warns if the process may open fewer than the configuration needs.
    ///
    /// @throws StartException when they are not even enough for a member without clients
    void check(ServerConfig config) throws StartException {
        var wanted = config.limits().port().connectionsMax();
        if (left() < CONNECTIONS_MIN) {
            throw new StartException(
                    ("this process may open %,d files, and a member needs %,d at least: raise the"
                                    + " limit (ulimit -n, LimitNOFILE)")
                            .formatted(max, classes + RESERVED + CONNECTIONS_MIN),
                    null);
        }
        if (clients(wanted) < wanted) {
            LOG.warn(
                    "limits.connections_max is {}, but this process may open only {} files: it"
                            + " takes {} connections of clients. Raise the limit (ulimit -n,"
                            + " LimitNOFILE), or lower limits.connections_max",
                    wanted,
                    max,
                    clients(wanted));
        }
    }

    /// How many connections the client port may accept, at most `wanted`.
    int clients(int wanted) {
        return share(wanted, 5);
    }

    /// The same for the peer port.
    int peers(int wanted) {
        return share(wanted, 2);
    }

    /// The same for the metrics port.
    int metrics(int wanted) {
        return share(wanted, 1);
    }

    private int share(int wanted, int eighths) {
        return (int) Math.min(wanted, left() / 8 * eighths);
    }
}
