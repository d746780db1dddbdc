package io.balsa.client.users;

import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions.Login;
import io.balsa.client.KeyRange;
import io.balsa.client.call.BlockingCalls;

import java.time.Duration;
import java.util.List;

/// The blocking form of [AsyncUsers]. Thread-safe. Every method throws a [CallFailure] if the call
/// fails or times out.
public final class Users {
    private final AsyncUsers users;

    /// Makes the calls of an [AsyncUsers], with its timeout, and waits for their results.
    public Users(AsyncUsers users) {
        this.users = users;
    }

    /// A copy with a different timeout per call.
    public Users withTimeout(Duration timeout) {
        return new Users(users.withTimeout(timeout));
    }

    /// See [AsyncUsers#enable].
    public void enable() {
        BlockingCalls.change(users.enable());
    }

    /// See [AsyncUsers#disable].
    public void disable() {
        BlockingCalls.change(users.disable());
    }

    /// See [AsyncUsers#rotateTokenKey].
    public void rotateTokenKey() {
        BlockingCalls.change(users.rotateTokenKey());
    }

    /// See [AsyncUsers#isEnabled].
    public boolean isEnabled() {
        return BlockingCalls.read(users.isEnabled());
    }

    /// See [AsyncUsers#add].
    public void add(Login user) {
        BlockingCalls.change(users.add(user));
    }

    /// See [AsyncUsers#addWithoutPassword].
    public void addWithoutPassword(String user) {
        BlockingCalls.change(users.addWithoutPassword(user));
    }

    /// See [AsyncUsers#delete].
    public void delete(String user) {
        BlockingCalls.change(users.delete(user));
    }

    /// See [AsyncUsers#changePassword].
    public void changePassword(Login user) {
        BlockingCalls.change(users.changePassword(user));
    }

    /// See [AsyncUsers#list].
    public List<String> list() {
        return BlockingCalls.read(users.list());
    }

    /// See [AsyncUsers#rolesOf].
    public List<String> rolesOf(String user) {
        return BlockingCalls.read(users.rolesOf(user));
    }

    /// See [AsyncUsers#grantRole].
    public void grantRole(String user, String role) {
        BlockingCalls.change(users.grantRole(user, role));
    }

    /// See [AsyncUsers#revokeRole].
    public void revokeRole(String user, String role) {
        BlockingCalls.change(users.revokeRole(user, role));
    }

    /// See [AsyncUsers#addRole].
    public void addRole(String role) {
        BlockingCalls.change(users.addRole(role));
    }

    /// See [AsyncUsers#deleteRole].
    public void deleteRole(String role) {
        BlockingCalls.change(users.deleteRole(role));
    }

    /// See [AsyncUsers#roles].
    public List<String> roles() {
        return BlockingCalls.read(users.roles());
    }

    /// See [AsyncUsers#permissionsOf].
    public List<Permission> permissionsOf(String role) {
        return BlockingCalls.read(users.permissionsOf(role));
    }

    /// See [AsyncUsers#grant].
    public void grant(String role, Permission.Type access, KeyRange keys) {
        BlockingCalls.change(users.grant(role, access, keys));
    }

    /// See [AsyncUsers#revoke].
    public void revoke(String role, KeyRange keys) {
        BlockingCalls.change(users.revoke(role, keys));
    }
}
