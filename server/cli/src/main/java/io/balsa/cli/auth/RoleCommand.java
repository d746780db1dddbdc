package io.balsa.cli.auth;

import static io.balsa.cli.auth.UserCommand.change;

import io.balsa.cli.keys.KeyValueFormatter.PrintableBytes;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.Terminal;
import io.balsa.client.Bytes;
import io.balsa.client.KeyRange;
import io.balsa.client.users.AsyncUsers;
import io.balsa.client.users.Permission;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.util.Locale;

/// `balsa role`.
@Command(name = "role", description = "Manages roles: sets of permissions for users.")
public final class RoleCommand {
    /// A role and the key range of a permission.
    static final class RoleAndKeys {
        @Parameters(index = "0", paramLabel = "ROLE")
        private String role = "";

        @Parameters(
                index = "1..*",
                arity = "0..2",
                paramLabel = "KEY",
                description = "A key, or the start and the exclusive end of a range.")
        private String[] keys = {};

        @Option(names = "--prefix", description = "All keys with the prefix KEY, which may be ''.")
        private boolean isPrefix;

        @Option(names = "--from-key", description = "KEY and all keys after it.")
        private boolean isFromKey;

        KeyRange range() {
            if (isFromKey) {
                if (isPrefix || keys.length != 1) {
                    throw CommandLineFailure.usage(
                            "--from-key takes one KEY and cannot be combined with --prefix");
                }
                return KeyRange.from(Bytes.of(keys[0]));
            }
            if (keys.length == 0 || (isPrefix && keys.length > 1)) {
                throw CommandLineFailure.usage(
                        "expected one KEY, one KEY with --prefix, or the two KEYs of a range");
            }
            var first = Bytes.of(keys[0]);
            if (isPrefix) {
                return KeyRange.startingWith(first);
            }
            return keys.length == 1 ? KeyRange.of(first) : new KeyRange(first, Bytes.of(keys[1]));
        }
    }

    @Command(name = "add", description = "Adds a role without permissions.")
    void add(@Parameters(paramLabel = "ROLE") String role, @Mixin ClientCommandOptions options) {
        change(options, users -> users.addRole(role), "role %s added".formatted(role));
    }

    @Command(name = "delete", description = "Deletes a role and revokes it from all users.")
    void delete(@Parameters(paramLabel = "ROLE") String role, @Mixin ClientCommandOptions options) {
        change(options, users -> users.deleteRole(role), "role %s deleted".formatted(role));
    }

    @Command(
            name = "grant-permission",
            description = "Grants a role read, write or readwrite access to a key range.")
    void grant(
            @Mixin RoleAndKeys what,
            @Option(
                            names = "--access",
                            defaultValue = "readwrite",
                            description = "read, write or readwrite (default: readwrite).")
                    String access,
            @Mixin ClientCommandOptions options) {
        var role = what.role;
        var range = what.range();
        var type = type(access);
        change(
                options,
                users -> users.grant(role, type, range),
                "%s may %s %s".formatted(role, access, text(range)));
    }

    private static Permission.Type type(String access) {
        return switch (access) {
            case "read" -> Permission.Type.READ;
            case "write" -> Permission.Type.WRITE;
            case "readwrite" -> Permission.Type.READWRITE;
            default -> throw CommandLineFailure.usage("--access must be read, write or readwrite");
        };
    }

    @Command(
            name = "revoke-permission",
            description = "Revokes a role's permission for exactly this key range.")
    void revoke(@Mixin RoleAndKeys what, @Mixin ClientCommandOptions options) {
        var role = what.role;
        var range = what.range();
        change(
                options,
                users -> users.revoke(role, range),
                "revoked the permission of %s for %s".formatted(role, text(range)));
    }

    @Command(name = "get", description = "Shows the permissions of a role.")
    void get(@Parameters(paramLabel = "ROLE") String role, @Mixin ClientCommandOptions options) {
        var client = options.client();
        var json = OutputJson.object();
        var permissions = json.putArray("permissions");
        var text = new StringBuilder();
        for (var permission : client.users("reading", users -> users.permissionsOf(role))) {
            var access = permission.type().name().toLowerCase(Locale.ROOT);
            var each = permissions.addObject().put("access", access);
            PrintableBytes.put(each, "key", permission.keys().first());
            PrintableBytes.put(each, "range_end", permission.keys().end());
            text.append("%-9s %s\n".formatted(access, text(permission.keys())));
        }
        options.print(json, text.toString());
    }

    @Command(name = "list", description = "Lists all roles, one per line.")
    void list(@Mixin ClientCommandOptions options) {
        UserCommand.show(options, "roles", AsyncUsers::roles);
    }

    private static String text(KeyRange keys) {
        if (keys.equals(KeyRange.ALL)) {
            return "all keys";
        }
        var first = text(keys.first());
        if (keys.end().isEmpty()) {
            return first;
        }
        return keys.equals(KeyRange.startingWith(keys.first()))
                ? first + "*"
                : keys.equals(KeyRange.from(keys.first()))
                        ? "[%s, ...)".formatted(first)
                        : "[%s, %s)".formatted(first, text(keys.end()));
    }

    private static String text(Bytes key) {
        return Terminal.sanitize(key.toString());
    }
}
