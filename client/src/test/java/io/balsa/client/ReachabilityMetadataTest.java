package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.stream.Collectors.joining;

import io.balsa.tls.Credentials;
import io.balsa.wire.etcd.PutRequest;

import org.junit.jupiter.api.Test;

import java.lang.classfile.ClassModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// GraalVM needs metadata for everything accessed by reflection. After a change to the .proto
/// files, `-Dgolden.rewrite` records it.
class ReachabilityMetadataTest {
    private static final Pattern BY_NAME =
            Pattern.compile(
                    String.join(
                            "|",
                            "^java/lang/(reflect/|foreign/|ClassLoader|System\\.load)",
                            "^java/lang/invoke/MethodHandles\\$Lookup",
                            "^java/lang/Class\\.(forName|newInstance)",
                            "^java/lang/Class\\.get(Declared|Method|Field|Constructor)",
                            "^java/lang/Class\\.get(Record|Resource)",
                            "^java/util/(ServiceLoader|ResourceBundle|.*FieldUpdater)",
                            "^java/io/Object(In|Out)putStream",
                            "NettyChannelBuilder\\.channelType"));

    private static final Path METADATA =
            Path.of(
                    "../server/api/src/main/resources/META-INF/native-image",
                    "io.balsa/balsa-api/reflect-config.json");

    @Test
    void usesNoReflection() throws Exception {
        var found = new ArrayList<String>();
        for (var module : List.of(BalsaClient.class, Credentials.class, PutRequest.class)) {
            for (var type : Bytecode.moduleOf(module)) {
                Bytecode.uses(type)
                        .filter(BY_NAME.asPredicate())
                        .forEach(use -> found.add(Bytecode.name(type) + ": " + use));
            }
        }

        assertThat(found).isEmpty();
    }

    /// Protocol Buffers looks up their accessors by reflection, for example to print a message.
    @Test
    void namesEveryMessageBuilderAndEnumOfTheContracts() throws Exception {
        var expected =
                Bytecode.moduleOf(PutRequest.class).stream()
                        .filter(ReachabilityMetadataTest::hasAccessors)
                        .map(type -> Bytecode.name(type).replace('/', '.'))
                        .sorted()
                        .map(ReachabilityMetadataTest::entry)
                        .collect(joining(",\n", "[\n", "\n]\n"));
        if (System.getProperty("golden.rewrite") != null) {
            Files.writeString(METADATA, expected);
        }

        assertThat(METADATA).as("-Dgolden.rewrite records it").hasContent(expected);
    }

    private static String entry(String type) {
        return ("{\"name\":\"%s\",\"allPublicMethods\":true,"
                        + "\"condition\":{\"typeReachable\":\"%s\"}}")
                .formatted(type, type);
    }

    private static boolean hasAccessors(ClassModel type) {
        return type.methods().stream()
                .anyMatch(method ->
                        method.methodName().equalsString("internalGetFieldAccessorTable")
                                || method.methodName().equalsString("getValueDescriptor"));
    }
}
