package io.balsa.benchmarks.group;

import io.balsa.benchmarks.group.balsa.BalsaInMemory;
import io.balsa.benchmarks.group.balsa.BalsaOverSockets;
import io.balsa.benchmarks.group.bare.BareInMemory;
import io.balsa.benchmarks.group.bare.BarePipeline;
import io.balsa.benchmarks.transport.TransportKind;

import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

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

    static Contender named(String name) {
        return all().filter(contender -> contender.name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "unknown contender %s; choose from %s"
                                        .formatted(name, all().map(Contender::name).toList())));
    }

    private static Stream<Contender> all() {
        var others = ServiceLoader.load(Contender.class);
        return Stream.concat(OWN.stream(), StreamSupport.stream(others.spliterator(), false));
    }
}
