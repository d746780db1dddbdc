package io.balsa.client.recipes;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.regex.Pattern;

/// A database table that records the highest fencing token of each protected resource.
///
///     CREATE TABLE fencing (name VARCHAR(200) PRIMARY KEY, token BIGINT NOT NULL)
///
/// Call [#check] first in the transaction that writes the protected data. The row stays locked
/// until that transaction ends, so a later holder waits for it, and an earlier one is rejected.
public final class FencedTable {
    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_.]*");

    private final String table;

    /// @param table the table name: letters, digits, `_` and `.`
    public FencedTable(String table) {
        if (!NAME.matcher(table).matches()) {
            throw new IllegalArgumentException("'%s' is not a valid table name".formatted(table));
        }
        this.table = table;
    }

    /// Checks and records the lock's fencing token in the current transaction.
    ///
    /// @param connection must have auto-commit disabled
    /// @param name identifies the protected resource
    /// @throws StaleTokenException if a higher token has been recorded; roll back then
    public void check(Connection connection, String name, HeldLock lock) throws SQLException {
        check(connection, name, lock.fencingToken());
    }

    /// Checks and records a token received from the lock holder.
    public void check(Connection connection, String name, long fencingToken) throws SQLException {
        if (connection.getAutoCommit()) {
            throw new IllegalStateException(
                    "the check and the write must be in one transaction: disable auto-commit");
        }
        if (update(connection, name, fencingToken)) {
            return;
        }
        var read = "SELECT token FROM %s WHERE name = ?".formatted(table);
        try (var select = connection.prepareStatement(read)) {
            select.setString(1, name);
            try (var rows = select.executeQuery()) {
                if (rows.next()) {
                    StaleTokenException.check(fencingToken, rows.getLong(1), name);
                }
            }
        }
        // Of two concurrent inserts, the primary key lets only one succeed.
        var add = "INSERT INTO %s (name, token) VALUES (?, ?)".formatted(table);
        try (var insert = connection.prepareStatement(add)) {
            insert.setString(1, name);
            insert.setLong(2, fencingToken);
            insert.executeUpdate();
        }
    }

    private boolean update(Connection connection, String name, long fencingToken)
            throws SQLException {
        var change = "UPDATE %s SET token = ? WHERE name = ? AND token <= ?".formatted(table);
        try (var update = connection.prepareStatement(change)) {
            update.setLong(1, fencingToken);
            update.setString(2, name);
            update.setLong(3, fencingToken);
            return update.executeUpdate() == 1;
        }
    }
}
