// Saves one order with JDBC and HikariCP.
package com.example.shop;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.slf4j.LoggerFactory;

public class Orders {
    static void saveOrder(DataSource pool) throws IOException, SQLException {
        try (var connection = pool.getConnection()) {
            System.in.read();
            connection.setAutoCommit(false);
            var prices = connection.createStatement().executeQuery("SELECT price FROM prices WHERE item = 'book'");
            prices.next();
            System.in.read();
            var insert = connection.prepareStatement("INSERT INTO orders (id, total) VALUES (?, ?)");
            insert.setInt(1, 1001);
            insert.setBigDecimal(2, prices.getBigDecimal(1));
            insert.executeUpdate();
            connection.commit();
        }
    }

    public static void main(String[] arguments) throws IOException {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
        System.setProperty("org.slf4j.simpleLogger.showDateTime", "true");
        System.setProperty("org.slf4j.simpleLogger.dateTimeFormat", "yyyy-MM-dd'T'HH:mm:ss.SSSX");
        System.setProperty("org.slf4j.simpleLogger.showThreadName", "false");
        System.setProperty("org.slf4j.simpleLogger.showLogName", "false");
        var settings = System.getenv();
        var pool = new HikariDataSource();
        pool.setJdbcUrl("jdbc:postgresql://%s:%s/%s?connectTimeout=3"
                .formatted(settings.get("PGHOST"), settings.get("PGPORT"), settings.get("PGDATABASE")));
        pool.setUsername(settings.get("PGUSER"));
        pool.setPassword(settings.get("PGPASSWORD"));
        pool.setMaximumPoolSize(1);
        pool.setConnectionTimeout(5000);
        // The pool then fails as it does in a running service, and not as at its start.
        pool.setInitializationFailTimeout(-1);
        try {
            saveOrder(pool);
        } catch (SQLException error) {
            LoggerFactory.getLogger(Orders.class).error("could not save the order: {}", error.getMessage(), error);
        }
    }
}
