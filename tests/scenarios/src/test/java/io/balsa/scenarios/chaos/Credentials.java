package io.balsa.scenarios.chaos;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;

import io.balsa.client.ClientOptions;
import io.balsa.client.ConnectionSecurity;
import io.balsa.scenarios.MemberProcess;
import io.balsa.scenarios.ShellCommand;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;

/// The certificates, passwords and backup key of a cluster, as an operator makes them.
record Credentials(Path directory) {
    static final ClientOptions.Login APPLICATION = new ClientOptions.Login("application", "secret");

    /// @param hosts the addresses of the members, from the first on
    static Credentials create(Path directory, List<String> balsa, List<String> hosts)
            throws IOException, GeneralSecurityException {
        var init = new ArrayList<>(balsa);
        init.addAll(List.of("tls", "init", "--dir", "" + directory.resolve("tls")));
        for (var i = 0; i < hosts.size(); i++) {
            init.add("m%d=%s".formatted(i + 1, hosts.get(i)));
        }
        ShellCommand.run(init);
        var client = new ArrayList<>(balsa);
        client.addAll(
                List.of(
                        "tls",
                        "client",
                        APPLICATION.user(),
                        "--dir",
                        "" + directory.resolve("tls")));
        ShellCommand.run(client);
        var credentials = new Credentials(directory);
        Files.writeString(directory.resolve("password"), "of root");
        Files.write(
                credentials.backupKey(),
                new X25519KeyPairGenerator().generateKeyPair().getPrivate().getEncoded());
        return credentials;
    }

    Path backupKey() {
        return directory.resolve("backup.key");
    }

    /// Requires certificates on both ports, and enables authentication.
    MemberProcess secure(MemberProcess member, int slot) {
        return member.set("tls.dir", directory.resolve("tls/members/m" + slot))
                .set("auth.root_password_file", directory.resolve("password"));
    }

    /// The options of a client with the certificate of this user.
    ClientOptions of(String user, String... endpoints) {
        var files = directory.resolve("tls/clients").resolve(user);
        return ClientOptions.of(endpoints)
                .withSecurity(
                        new ConnectionSecurity.Tls(
                                files.resolve("ca.pem"),
                                files.resolve("cert.pem"),
                                files.resolve("key.pem")));
    }
}
