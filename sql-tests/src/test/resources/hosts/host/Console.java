package host;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Reads URLs and statements from standard input, one a line. For each it prints "ok", the first
 * value of the result, or the SQLSTATE and the message. Runs on Java 17.
 */
public class Console {
  private static Connection connection;

  public static void main(String[] arguments) throws IOException, SQLException {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      try {
        System.out.println(line.startsWith("jdbc:") ? connect(line) : execute(line));
      } catch (SQLException e) {
        System.out.println(e.getSQLState() + " " + e.getMessage().replace('\n', ' '));
      }
    }
    close();
  }

  private static String connect(String url) throws SQLException {
    close();
    connection = DriverManager.getConnection(url);
    return "ok";
  }

  private static String execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      if (!statement.execute(sql)) {
        return "ok";
      }
      try (ResultSet rows = statement.getResultSet()) {
        return rows.next() ? rows.getString(1) : "no rows";
      }
    }
  }

  private static void close() throws SQLException {
    if (connection != null) {
      connection.close();
    }
  }
}
