package io.balsa.cli;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.netty.NettyChannelBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import picocli.CommandLine;

import java.lang.classfile.ClassFile;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;

class MergedJarIT {
    @TempDir private Path directory;

    @Test
    void javaAcceptsEveryClassInTheNewFormat() throws Exception {

        var upgraded = directory.resolve("picocli.jar");

        MergedJar.write(upgraded, List.of(jarOf(CommandLine.class)));

        var platform = ClassLoader.getPlatformClassLoader();
        try (var loader = new URLClassLoader(new URL[] {upgraded.toUri().toURL()}, platform);
                var jar = new JarFile(upgraded.toFile())) {
            var names =
                    jar.stream()
                            .map(entry -> entry.getName())
                            .filter(name -> name.startsWith("picocli/") && name.endsWith(".class"))
                            .toList();
            assertThat(names).hasSizeGreaterThan(100);
            for (var name : names) {
                var bytes = jar.getInputStream(jar.getEntry(name)).readAllBytes();
                assertThat(ClassFile.of().parse(bytes).majorVersion())
                        .isGreaterThanOrEqualTo(ClassFile.JAVA_6_VERSION);
                // Java checks the code of a class before it initializes it.
                var type = name.replace(".class", "").replace('/', '.');
                assertThat(Class.forName(type, true, loader).getName()).isEqualTo(type);
            }
        }
    }

    @Test
    void joinsTheServicesOfAllJars() throws Exception {
        var merged = directory.resolve("all.jar");
        var core = jarOf(Class.forName("io.grpc.internal.DnsNameResolverProvider"));

        MergedJar.write(merged, List.of(core, jarOf(NettyChannelBuilder.class)));

        try (var jar = new JarFile(merged.toFile())) {
            var services = jar.getEntry("META-INF/services/io.grpc.NameResolverProvider");
            assertThat(new String(jar.getInputStream(services).readAllBytes(), UTF_8).lines())
                    .contains(
                            "io.grpc.internal.DnsNameResolverProvider",
                            "io.grpc.netty.UdsNameResolverProvider");
        }
    }

    private static Path jarOf(Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }
}
