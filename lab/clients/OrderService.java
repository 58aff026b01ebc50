import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import org.slf4j.LoggerFactory;

public class OrderService {
    public static void main(String[] arguments) throws InterruptedException {
        System.setProperty("org.slf4j.simpleLogger.showDateTime", "true");
        System.setProperty("org.slf4j.simpleLogger.dateTimeFormat", "yyyy-MM-dd HH:mm:ss.SSS");
        var log = LoggerFactory.getLogger("com.example.shop.OrderService");
        var pool = new HikariDataSource();
        pool.setJdbcUrl(System.getenv("JDBC_URL"));
        pool.setUsername(System.getenv("PGUSER"));
        pool.setPassword(System.getenv("PGPASSWORD"));
        pool.setMaximumPoolSize(3);
        pool.setConnectionTimeout(5000);
        for (int order = 1000; ; order++) {
            try (var connection = pool.getConnection(); var statement = connection.createStatement()) {
                statement.executeUpdate("INSERT INTO orders (note) VALUES ('new')");
            } catch (SQLException error) {
                log.error("Could not place order {}", order, error);
            }
            Thread.sleep(1000);
        }
    }
}
