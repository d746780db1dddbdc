package io.balsa.client.recipes;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

class FencedTableTest {
    private final FencedTable table = new FencedTable("fencing");

    private static Connection open() throws SQLException {
        var connection = DriverManager.getConnection("jdbc:h2:mem:fencing");
        connection
                .createStatement()
                .execute(
                        "CREATE TABLE fencing (name VARCHAR(200) PRIMARY KEY, token BIGINT NOT"
                                + " NULL)");
        connection.setAutoCommit(false);
        return connection;
    }

    @Test
    void rejectsAStaleToken() throws Exception {
        try (var connection = open()) {
            table.check(connection, "orders", 5);
            table.check(connection, "orders", 5);
            table.check(connection, "orders", 7);
            table.check(connection, "others", 1);
            connection.commit();

            assertThatThrownBy(() -> table.check(connection, "orders", 6))
                    .isInstanceOf(StaleTokenException.class)
                    .hasMessage("orders: fencing token 6 is stale, the latest holder has 7");
            connection.rollback();
            table.check(connection, "orders", 8);
        }
    }

    @Test
    void requiresATransaction() throws Exception {
        try (var connection = open()) {
            connection.setAutoCommit(true);
            assertThatThrownBy(() -> table.check(connection, "orders", 5))
                    .hasMessageContaining("disable auto-commit");
        }
        assertThatThrownBy(() -> new FencedTable("a; DROP TABLE b"))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
