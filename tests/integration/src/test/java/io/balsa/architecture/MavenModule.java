package io.balsa.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;

import static java.util.Comparator.comparingInt;

import com.tngtech.archunit.core.domain.JavaClass;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A Maven module and its allowed dependencies.
///
/// @param directory the directory of the module
/// @param packages the package that it owns, including subpackages that no other module owns
/// @param uses directories of the modules that it may depend on
/// @param libraries third-party packages that it may depend on, or [#ANY]
record MavenModule(String directory, String packages, List<String> uses, List<String> libraries) {
    static final List<String> ANY = List.of("..");
    private static final List<String> LANGUAGE = List.of("java..", "org.jspecify.annotations");

    /// By package, because the rules look up every dependency of every class.
    private static final Map<String, Optional<MavenModule>> OWNERS = new HashMap<>();

    /// All production modules. Benchmarks and test modules may depend on anything.
    static final List<MavenModule> MAP =
            List.of(
                    module("raft/core", "io.balsa.raft.core..", List.of(), LANGUAGE),
                    module("raft/core", "io.balsa.raft.model..", List.of(), LANGUAGE),
                    module("raft/core", "io.balsa.base.check..", List.of(), LANGUAGE),
                    module("raft/raft", "io.balsa.base.net..", List.of(), with("io.netty..")),
                    module("raft/raft", "io.balsa.base..", List.of(), with("org.slf4j..")),
                    module(
                            "raft/raft",
                            "io.balsa.raft..",
                            List.of("raft/core", "raft/tls"),
                            with(
                                    "org.slf4j..",
                                    "javax.crypto..",
                                    "javax.net.ssl..",
                                    "io.netty..",
                                    "com.google..")),
                    module(
                            "raft/log-rocksdb",
                            "io.balsa.raft.rocksdb..",
                            List.of("raft/core", "raft/raft"),
                            with("org.rocksdb")),
                    module(
                            "raft/tls",
                            "io.balsa.tls..",
                            List.of(),
                            with(
                                    "org.slf4j..",
                                    "javax.net.ssl",
                                    "javax.naming..",
                                    "javax.security.auth.x500",
                                    "org.bouncycastle..",
                                    "io.netty..")),
                    module(
                            "raft/transports",
                            "io.balsa.raft.grpc..",
                            List.of("raft/core", "raft/raft", "raft/tls"),
                            with("io.grpc..", "io.netty..", "com.google..")),
                    module(
                            "raft/transports",
                            "io.balsa.raft.http..",
                            List.of("raft/core", "raft/raft", "raft/tls"),
                            with("io.netty..")),
                    module(
                            "raft/micrometer",
                            "io.balsa.raft.micrometer..",
                            List.of("raft/core", "raft/raft"),
                            with("io.micrometer.core..")),
                    module(
                            "raft/testkit",
                            "io.balsa.raft.testkit..",
                            List.of("raft/core", "raft/raft"),
                            with(
                                    "org.slf4j..",
                                    "org.junit.jupiter..",
                                    "org.assertj..",
                                    "io.netty.pkitesting..")),
                    module(
                            "server/store",
                            "io.balsa.kv.store..",
                            List.of("raft/core", "raft/raft", "server/api"),
                            with("org.slf4j..", "org.rocksdb")),
                    module("server/api", "io.balsa.wire..", List.of(), ANY),
                    module(
                            "server/kernel",
                            "io.balsa.server.kernel..",
                            List.of("raft/core", "raft/raft", "server/store", "server/api"),
                            with(
                                    "org.slf4j..",
                                    "javax.crypto..",
                                    "javax.naming..",
                                    "javax.net.ssl",
                                    "com.google.common.cache",
                                    "com.google.protobuf",
                                    "org.bouncycastle.crypto..",
                                    "org.jose4j..")),
                    module(
                            "server/s3",
                            "io.balsa.s3..",
                            List.of("server/app"),
                            with("software.amazon.awssdk..", "javax.net.ssl..")),
                    module(
                            "server/app",
                            "io.balsa.server..",
                            List.of(
                                    "raft/core",
                                    "raft/raft",
                                    "raft/log-rocksdb",
                                    "raft/transports",
                                    "raft/tls",
                                    "server/store",
                                    "server/kernel",
                                    "server/api"),
                            ANY),
                    module(
                            "server/testkit",
                            "io.balsa.testkit..",
                            List.of(
                                    "raft/core",
                                    "raft/raft",
                                    "raft/testkit",
                                    "server/kernel",
                                    "server/app"),
                            with("io.grpc..", "org.junit.jupiter..")),
                    module(
                            "client",
                            "io.balsa.client..",
                            List.of("raft/tls", "server/api"),
                            with(
                                    "io.grpc..",
                                    "io.netty..",
                                    "com.google.gson",
                                    "com.google.protobuf..")),
                    module(
                            "server/testkit",
                            "io.balsa.simulator..",
                            List.of(
                                    "raft/core",
                                    "raft/raft",
                                    "raft/testkit",
                                    "server/store",
                                    "server/api",
                                    "server/kernel",
                                    "server/app",
                                    "client"),
                            with(
                                    "org.slf4j..",
                                    "io.grpc..",
                                    "com.google.protobuf..",
                                    "ch.qos.logback.classic",
                                    "picocli",
                                    "org.bouncycastle.crypto..")),
                    module(
                            "server/embedded",
                            "io.balsa.embedded..",
                            List.of("client", "server/kernel", "server/app"),
                            with("io.grpc..")),
                    module(
                            "integrations/junit",
                            "io.balsa.junit..",
                            List.of("client", "server/kernel", "server/app"),
                            with("org.junit.jupiter..")),
                    module(
                            "integrations/adapters",
                            "io.balsa.micrometer..",
                            List.of("client"),
                            with("io.micrometer.core..")),
                    module(
                            "integrations/adapters",
                            "io.balsa.shedlock..",
                            List.of("client"),
                            with("net.javacrumbs.shedlock..")),
                    module(
                            "integrations/spring",
                            "io.balsa.spring..",
                            List.of("client"),
                            with("org.springframework.integration..")),
                    module(
                            "integrations/spring",
                            "io.balsa.springboot..",
                            List.of("client"),
                            with("org.slf4j..", "org.springframework..")),
                    module(
                            "integrations/adapters",
                            "io.balsa.vertx..",
                            List.of("client"),
                            with("org.slf4j..", "io.vertx.core..")),
                    module(
                            "server/cli",
                            "io.balsa.cli..",
                            List.of(
                                    "server/app",
                                    "server/kernel",
                                    "client",
                                    "raft/tls",
                                    "server/api",
                                    "server/store",
                                    "raft/core",
                                    "raft/raft"),
                            ANY));

    private static MavenModule module(
            String directory, String packages, List<String> uses, List<String> libraries) {
        return new MavenModule(directory, packages, uses, libraries);
    }

    private static List<String> with(String... libraries) {
        return Stream.concat(LANGUAGE.stream(), Stream.of(libraries)).toList();
    }

    /// Whether a class is in this module.
    boolean owns(JavaClass type) {
        return equals(ownerOf(type));
    }

    /// Whether classes of this module may reference a class.
    boolean mayUse(JavaClass type) {
        var owner = ownerOf(type);
        return owner == null
                ? libraries.equals(ANY)
                        || resideInAnyPackage(libraries.toArray(String[]::new)).test(type)
                : directory.equals(owner.directory) || uses.contains(owner.directory);
    }

    /// Null for the classes of libraries.
    private static @Nullable MavenModule ownerOf(JavaClass type) {
        return OWNERS.computeIfAbsent(type.getPackageName() + ".", MavenModule::ownerOfPackage)
                .orElse(null);
    }

    private static Optional<MavenModule> ownerOfPackage(String name) {
        return MAP.stream()
                .filter(module -> name.startsWith(module.packages.replace("..", ".")))
                .max(comparingInt(module -> module.packages.length()));
    }

    @Override
    public String toString() {
        return directory;
    }
}
