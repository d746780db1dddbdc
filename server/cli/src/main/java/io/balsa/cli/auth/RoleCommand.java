package io.balsa.cli.auth;

import com.google.protobuf.ByteString;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.Terminal;
import io.balsa.client.KeyRange;
import io.balsa.client.users.AsyncUsers;
import io.balsa.wire.etcd.Permission;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.util.Locale;

/// `balsa role`.
@Command(name = "role", description = "Manages roles: sets of permissions for users.")
public final class RoleCommand {
    @Spec private CommandSpec spec = CommandSpec.create();

    /// The keys that a role may or may not use.
    static final class RoleAndKeys {
        @Parameters(index = "0", paramLabel = "ROLE")
        private String role = "";

        @Parameters(
                index = "1..*",
                arity = "0..2",
                paramLabel = "KEY",
                description = "A key, or the first one and the first after the last.")
        private String[] keys = {};

        @Option(names = "--prefix", description = "All keys that begin with KEY.")
        private boolean isPrefix;

        @Option(names = "--from-key", description = "KEY and all keys after it.")
        private boolean isFromKey;

        KeyRange range() {
            if (isFromKey) {
                if (isPrefix || keys.length != 1) {
                    throw CommandLineFailure.usage("--from-key takes one KEY, and no --prefix");
                }
                return KeyRange.from(ByteString.copyFromUtf8(keys[0]));
            }
            if (keys.length == 0 && isPrefix) {
                return KeyRange.ALL;
            }
            if (keys.length == 0 || (isPrefix && keys.length > 1)) {
                throw CommandLineFailure.usage("give one KEY, or one with --prefix, or two");
            }
            var first = ByteString.copyFromUtf8(keys[0]);
            if (isPrefix) {
                return KeyRange.startingWith(first);
            }
            return keys.length == 1
                    ? KeyRange.of(first)
                    : new KeyRange(first, ByteString.copyFromUtf8(keys[1]));
        }
    }

    @Command(name = "add", description = "Adds a role that permits nothing yet.")
    int add(@Parameters(paramLabel = "ROLE") String role, @Mixin ClientCommandOptions options) {
        UserChange change = users -> users.addRole(role);
        return change.carryOut(spec, options, "role %s added".formatted(role));
    }

    @Command(name = "delete", description = "Deletes a role, and takes it from all users.")
    int delete(@Parameters(paramLabel = "ROLE") String role, @Mixin ClientCommandOptions options) {
        UserChange change = users -> users.deleteRole(role);
        return change.carryOut(spec, options, "role %s deleted".formatted(role));
    }

    @Command(
            name = "grant-permission",
            description = "Permits to read, write, or both (readwrite), for some keys.")
    int grant(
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
        UserChange change = users -> users.grant(role, type, range);
        return change.carryOut(spec, options, "%s may %s %s".formatted(role, access, text(range)));
    }

    private static Permission.Type type(String access) {
        return switch (access) {
            case "read" -> Permission.Type.READ;
            case "write" -> Permission.Type.WRITE;
            case "readwrite" -> Permission.Type.READWRITE;
            default -> throw CommandLineFailure.usage("--access is read, write or readwrite");
        };
    }

    @Command(
            name = "revoke-permission",
            description = "Takes the permission for exactly these keys from a role.")
    int revoke(@Mixin RoleAndKeys what, @Mixin ClientCommandOptions options) {
        var role = what.role;
        var range = what.range();
        UserChange change = users -> users.revoke(role, range);
        return change.carryOut(
                spec, options, "%s lost its permission for %s".formatted(role, text(range)));
    }

    @Command(name = "get", description = "Shows what a role permits.")
    int get(@Parameters(paramLabel = "ROLE") String role, @Mixin ClientCommandOptions options) {
        return UserCommand.show(
                spec,
                options,
                users ->
                        users.permissionsOf(role)
                                .thenApply(all -> all.stream().map(RoleCommand::text).toList()));
    }

    @Command(name = "list", description = "Shows all roles, one on each line.")
    int list(@Mixin ClientCommandOptions options) {
        return UserCommand.show(spec, options, AsyncUsers::roles);
    }

    private static String text(Permission permission) {
        var access = permission.getPermType().name().toLowerCase(Locale.ROOT);
        var keys = new KeyRange(permission.getKey(), permission.getRangeEnd());
        return "%-9s %s".formatted(access, text(keys));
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
                        ? "from %s on".formatted(first)
                        : "from %s on, before %s".formatted(first, text(keys.end()));
    }

    private static String text(ByteString key) {
        return Terminal.harmless(key.toStringUtf8());
    }
}
