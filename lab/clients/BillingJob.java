import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.logging.Logger;

public class BillingJob {
    public static void main(String[] arguments) throws InterruptedException {
        var log = Logger.getLogger("billing");
        var settings = System.getenv();
        log.info("Billing job started");
        while (true) {
            try (var connection = DriverManager.getConnection(settings.get("JDBC_URL"), settings.get("PGUSER"), settings.get("PGPASSWORD"))) {
                connection.createStatement().executeUpdate("INSERT INTO invoices (note) VALUES ('due')");
            } catch (SQLException error) {
                log.severe("Invoice not saved (SQLState " + error.getSQLState() + "): " + error);
            }
            Thread.sleep(1000);
        }
    }
}
