package io.balsa.benchmarks.group;

import io.balsa.benchmarks.group.balsa.BalsaHosts;
import io.balsa.benchmarks.group.balsa.BalsaInMemory;
import io.balsa.benchmarks.group.balsa.BalsaOverSockets;
import io.balsa.benchmarks.group.balsa.TransportKind;
import io.balsa.benchmarks.group.bare.BareInMemory;
import io.balsa.benchmarks.group.bare.BarePipeline;
import io.balsa.benchmarks.group.contender.Contender;
import io.balsa.benchmarks.group.contender.HostContender;

import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Function;

/// All contenders: those of this module, and other libraries if they are on the class path.
final class Contenders {
    private Contenders() {}

    private static final List<Contender> OWN =
            List.of(
                    new BalsaInMemory(false),
                    new BalsaInMemory(true),
                    new BalsaOverSockets("balsa", TransportKind.TCP, false),
                    new BalsaOverSockets("balsa-grpc", TransportKind.GRPC, false),
                    new BalsaOverSockets("balsa-checked", TransportKind.TCP, true),
                    new BarePipeline(false),
                    new BarePipeline(true),
                    new BareInMemory());

    private static final List<HostContender> OWN_HOSTS =
            List.of(new BalsaHosts("host"), new BalsaHosts("member"));

    static Contender named(String name) {
        return find(name, Contender::name, OWN, Contender.class);
    }

    static HostContender hostNamed(String name) {
        return find(name, HostContender::name, OWN_HOSTS, HostContender.class);
    }

    private static <T> T find(String name, Function<T, String> nameOf, List<T> own, Class<T> type) {
        var all = new ArrayList<>(own);
        ServiceLoader.load(type).forEach(all::add);
        var names = all.stream().map(nameOf).toList();
        if (!names.contains(name)) {
            throw new IllegalArgumentException(
                    "unknown contender %s; choose from %s".formatted(name, names));
        }
        return all.get(names.indexOf(name));
    }
}
