package io.balsa.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.testkit.certificate.TestAuthority;
import io.balsa.server.main.config.ConfigException;
import io.balsa.server.main.config.ConfigReader;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Key;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;

/// Translates the configurations that people publish for etcd. The script in their directory
/// explains their format, and starts them.
class PublishedConfigurationsTest {
    private static final Path FIXTURES = Path.of("../../tests/compatibility/configurations");

    @TempDir private static Path pki;
    @TempDir private Path directory;

    static List<String> names() throws IOException {
        try (var files = Files.list(FIXTURES)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".conf"))
                    .map(name -> name.replace(".conf", ""))
                    .sorted()
                    .toList();
        }
    }

    @BeforeAll
    static void createKeys() throws IOException, NoSuchAlgorithmException {
        var authority = TestAuthority.named("authority");
        var member = authority.issue("member");
        authority.write(pki.resolve("ca.crt"));
        Files.writeString(pki.resolve("member.crt"), member.certificate());
        Files.writeString(pki.resolve("member.key"), member.key());
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        var jwt = generator.generateKeyPair();
        Files.writeString(pki.resolve("jwt.key"), pem("PRIVATE KEY", jwt.getPrivate()));
        Files.writeString(pki.resolve("jwt.pub"), pem("PUBLIC KEY", jwt.getPublic()));
    }

    private static String pem(String label, Key key) {
        var content = Base64.getMimeEncoder().encodeToString(key.getEncoded());
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(label, content, label);
    }

    @ParameterizedTest
    @MethodSource("names")
    void isAValidConfiguration(String name) throws IOException, ConfigException {
        if (Files.exists(FIXTURES.resolve(name + ".yml"))) {
            Files.writeString(directory.resolve("etcd.yml"), filled(name + ".yml"));
        }
        var arguments = new ArrayList<String>();
        var environment = new HashMap<String, String>();
        for (var line : filled(name + ".conf").lines().toList()) {
            if (line.startsWith("-")) {
                arguments.addAll(List.of(line.split(" ", -1)));
            } else if (!line.startsWith("#")) {
                var variable = line.split("=", 2);
                environment.put(variable[0], variable[1]);
            }
        }

        var flags = EtcdFlags.of(arguments, environment);
        ConfigReader.read(null, EtcdSettings.of(flags).overrides(environment));

        assertThat(flags.rest())
                .as("unused flags, except one that the sample sets without needing it")
                .extracting(given -> given.flag().name())
                .isSubsetOf("self-signed-cert-validity");
        assertThat(flags.warnings()).noneMatch(warning -> warning.startsWith("unrecognized key"));
    }

    private String filled(String file) throws IOException {
        return Files.readString(FIXTURES.resolve(file))
                .replace("{dir}", directory.toString())
                .replace("{pki}", pki.toString())
                .replace("{n}", "1");
    }
}
