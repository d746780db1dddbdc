package io.balsa.cli.serve;

import io.balsa.server.api.etcd.EtcdMaintenance;

import java.io.PrintWriter;
import java.util.Comparator;
import java.util.Locale;

/// What `balsa etcd` prints for `--help` and `--version`.
final class EtcdHelp {
    private EtcdHelp() {}

    /// Every flag with its type, and what it does here.
    static void printFlags(PrintWriter out) {
        out.printf("%nFlags (each is also a variable, such as ETCD_DATA_DIR for --data-dir):%n");
        EtcdFlagTable.ALL.stream()
                .sorted(Comparator.comparing(EtcdFlag::name))
                .forEach(flag ->
                        out.printf(
                                "  --%s %s%n      %s%n",
                                flag.name(), flag.type(), flag.description()));
    }

    /// etcd's four lines. Installers parse the first one to choose flags and to detect upgrades.
    ///
    /// @param product Balsa's own name and version
    static void printVersion(PrintWriter out, String product) {
        var system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
        var architecture = System.getProperty("os.arch");
        out.printf("etcd Version: %s%n", EtcdMaintenance.VERSION);
        out.printf("Git SHA: none, this is %s%n", product);
        out.printf("Go Version: none, this is Java %s%n", Runtime.version().feature());
        out.printf(
                "Go OS/Arch: %s/%s%n",
                system.replace("mac os x", "darwin"),
                architecture.replace("x86_64", "amd64").replace("aarch64", "arm64"));
    }
}
