package io.balsa.cli.tls;

import static java.time.ZoneOffset.UTC;
import static java.util.Objects.requireNonNullElse;

import io.balsa.cli.terminal.Arguments;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.cli.terminal.Table;
import io.balsa.cli.tls.Pki.PemFiles;
import io.balsa.cli.tls.Pki.Subject;
import io.balsa.server.main.process.TlsDirectory;
import io.balsa.server.main.process.TlsDirectory.Port;
import io.balsa.tls.CertificateNames;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/// `balsa tls`.
@Command(
        name = "tls",
        description = {
            "Creates and renews the certificates of a cluster.",
            "Each member and client gets a directory, which it uses with --tls-dir."
        })
public final class TlsCommand {
    private static final String MEMBER = "NAME[=HOST,...]";
    private static final String HOSTS =
            "A member, with the host names and IP addresses at which it is reached (default: its"
                    + " name). Loopback is always included.";

    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            description = "The directory with the CAs and all certificates (default: tls).")
    private Path root = Path.of("tls");

    /// The validity of new certificates.
    static final class Days {
        private static final int MAX = 100 * 365;

        @Option(
                names = "--days",
                defaultValue = "" + Pki.DAYS,
                description = "How long certificates are valid (default: ${DEFAULT-VALUE}).")
        private int days;

        int value() {
            return Arguments.within("--days", days, 1, MAX);
        }
    }

    /// The options of a command that issues certificates.
    static final class Issuance {
        @Mixin private Days days = new Days();

        @Option(names = "--replace", description = "Replace existing certificates and keys.")
        private boolean replaces;

        @Mixin private OutputOption output = new OutputOption();
    }

    private interface Action {
        /// Returns the directories to show.
        List<TlsDirectory> run(Pki pki) throws IOException, GeneralSecurityException;
    }

    @Command(
            name = "init",
            description = "Creates the CAs, and certificates for members and for the user root.")
    int init(
            @Parameters(arity = "1..*", paramLabel = MEMBER, description = HOSTS)
                    List<String> members,
            @Mixin Days days,
            @Mixin OutputOption output) {
        var subjects = distinct(members.stream().map(Subject::member).toList());
        return run(
                pki -> {
                    pki.create(subjects, days.value());
                    return pki.issued();
                },
                days.value(),
                """
                Copy each member's directory to its machine, and pass it as --tls-dir.
                Keep %s secret and backed up, and off the members.
                """
                        .formatted(root.resolve("ca")),
                output);
    }

    @Command(name = "member", description = "Issues certificates for more members.")
    int member(
            @Parameters(arity = "1..*", paramLabel = MEMBER, description = HOSTS)
                    List<String> members,
            @Mixin Issuance options) {
        return issue(members.stream().map(Subject::member).toList(), options);
    }

    @Command(name = "client", description = "Issues certificates for clients.")
    int client(
            @Parameters(
                            arity = "1..*",
                            paramLabel = "USER",
                            description = "The user that the certificate authenticates.")
                    List<String> users,
            @Mixin Issuance options) {
        return issue(users.stream().map(Subject::client).toList(), options);
    }

    @Command(
            name = "renew",
            description = {
                "Renews certificates, and keeps their names and keys.",
                "Skips those of other CAs, and those revoked by ca/crl.pem or ca/peer-crl.pem.",
                "Running members use the new files within seconds."
            })
    int renew(
            @Parameters(
                            arity = "0..*",
                            paramLabel = "NAME",
                            description = "Members and clients (default: all).")
                    @Nullable List<String> names,
            @Option(names = "--ca", description = "Renew the CAs too.") boolean includesAuthorities,
            @Mixin Days days,
            @Mixin OutputOption output) {
        return run(
                pki -> {
                    var chosen = named(pki.issued(), requireNonNullElse(names, List.of()));
                    if (includesAuthorities) {
                        pki.renewAuthorities(days.value());
                    }
                    var renewed = new ArrayList<TlsDirectory>();
                    for (var directory : chosen) {
                        var obstacle = pki.renew(directory, days.value());
                        if (obstacle == null) {
                            renewed.add(directory);
                        } else if (names != null) {
                            throw CommandLineFailure.failed(obstacle);
                        } else {
                            spec.commandLine()
                                    .getErr()
                                    .printf("balsa: skipped %s: %s%n", directory.path(), obstacle);
                        }
                    }
                    return renewed;
                },
                days.value(),
                "Copy these directories to where they are used. Members need no restart.\n",
                output);
    }

    @Command(name = "list", description = "Lists the certificates, and when they expire.")
    int list(@Mixin OutputOption output) {
        return run(Pki::issued, 0, "", output);
    }

    private int issue(List<Subject> subjects, Issuance options) {
        return run(
                pki -> {
                    var directories = distinct(subjects).stream().map(pki::directory).toList();
                    for (var directory : directories) {
                        if (!options.replaces && !Pki.ports(directory).isEmpty()) {
                            throw CommandLineFailure.failed(directory.path() + " already exists")
                                    .hint("Use 'balsa tls renew', or --replace for new keys.");
                        }
                    }
                    for (var subject : subjects) {
                        pki.issue(subject, options.days.value());
                    }
                    return directories;
                },
                options.days.value(),
                "",
                options.output);
    }

    private static List<Subject> distinct(List<Subject> subjects) {
        if (subjects.stream().map(Subject::name).distinct().count() < subjects.size()) {
            throw CommandLineFailure.usage("each name may be given only once");
        }
        return subjects;
    }

    private List<TlsDirectory> named(List<TlsDirectory> all, List<String> names) {
        var chosen = new ArrayList<>(names.isEmpty() ? all : List.of());
        for (var name : names) {
            if (!chosen.addAll(all.stream().filter(each -> each.path().endsWith(name)).toList())) {
                throw CommandLineFailure.notFound(
                                "%s has no member or client \"%s\"".formatted(root, name))
                        .hint("See 'balsa tls list'.");
            }
        }
        return chosen;
    }

    /// @param days how long the CAs should still be valid
    private int run(Action action, int days, String advice, OutputOption output) {
        var pki = new Pki(root, Instant.now());
        var command = spec.commandLine();
        try {
            var directories = action.run(pki);
            var expiry = pki.authority(Port.CLIENT).expiry();
            print(pki, directories, advice.isEmpty() ? "" : "\n" + advice, output);
            if (expiry.isBefore(pki.now().plus(Duration.ofDays(days - 1L)))) {
                command.getErr()
                        .printf(
                                "balsa: no certificate outlives the CA, which expires on %s: renew"
                                        + " it with 'balsa tls renew --ca'%n",
                                date(expiry));
            }
            return ExitCode.OK;
        } catch (NoSuchFileException missing) {
            throw CommandLineFailure.failed(missing.getFile() + " does not exist", missing);
        } catch (AccessDeniedException denied) {
            throw CommandLineFailure.failed(denied.getFile() + ": permission denied", denied);
        } catch (IOException | GeneralSecurityException failure) {
            throw CommandLineFailure.failed(
                    "cannot use %s: %s".formatted(root, failure.getMessage()), failure);
        }
    }

    private static void print(
            Pki pki, List<TlsDirectory> directories, String advice, OutputOption output)
            throws IOException, GeneralSecurityException {
        var table = new Table("directory", "expires", "hosts");
        var json = OutputJson.object();
        var authorities = pki.authorities().path().toString();
        var authorityExpiry = pki.authority(Port.CLIENT).expiry();
        table.row(authorities, date(authorityExpiry), "");
        json.putObject("ca").put("directory", authorities).put("expires", "" + authorityExpiry);
        var certificates = json.putArray("certificates");
        for (var directory : directories) {
            var file = directory.own(Pki.ports(directory).getLast()).certificate();
            var certificate = PemFiles.certificates(file).getFirst();
            var hosts =
                    CertificateNames.of(certificate).hosts().stream()
                            .map(host -> host.replace("0:0:0:0:0:0:0:1", "::1"))
                            .toList();
            var expiry = certificate.getNotAfter().toInstant();
            table.row(directory.path().toString(), date(expiry), String.join(",", hosts));
            var each = certificates.addObject().put("directory", directory.path().toString());
            hosts.forEach(each.put("expires", "" + expiry).putArray("hosts")::add);
        }
        output.print(json, table.text() + advice);
    }

    private static String date(Instant time) {
        return LocalDate.ofInstant(time, UTC).toString();
    }
}
