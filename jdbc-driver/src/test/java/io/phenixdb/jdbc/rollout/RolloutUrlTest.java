package io.phenixdb.jdbc.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolloutUrlTest {
  @Test
  void eachDatabaseHasItsOwnCredentials() throws SQLException {
    Properties info = new Properties();
    info.setProperty("user", "app");
    info.setProperty("password", "first");
    RolloutUrl url =
        RolloutUrl.parse(
            "jdbc:phenix-rollout:a;old={jdbc:h2:x;A=1};new=jdbc:phenix:mem:;new.password={;}}}",
            info);
    assertEquals("jdbc:h2:x;A=1", url.oldDatabase().url());
    assertEquals(Map.of("user", "app", "password", "first"), url.oldDatabase().properties());
    assertEquals(Map.of("password", ";}"), url.newDatabase().properties());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        ";old=jdbc:a;new=jdbc:b | must begin with",
        "old=jdbc:a?password=secret | must begin with",
        "a;old=jdbc:a?password=secret | URL of the new database",
        "a;old=secret;new=jdbc:b | URL of the old database",
        "a;old={jdbc:a;password=secret;new=jdbc:b | must end with",
        "a;old=jdbc:a;password=secret;new=jdbc:b | unknown property 'password'",
        "a;old=jdbc:a;new=jdbc:b;secret | name=value",
        "a;old=jdbc:a;new=jdbc:b;new=jdbc:c | twice",
        "a;old=jdbc:a;new=jdbc:b;readPercent=101 | from 0 to 100",
        "a;old=jdbc:a;new=jdbc:b;shadowPercent=NaN | from 0 to 100",
        "a;old=jdbc:a;new=jdbc:b;readPercent=secret | must be a number",
        "a;old=jdbc:a;new=jdbc:b;writes=all | old, both or new",
        "a;old=jdbc:a;new=jdbc:b;timeoutMillis=0 | timeoutMillis",
        "a;old=jdbc:a?password=secret;new=jdbc:b | no JDBC driver"
      })
  void aBadUrlIsExplainedWithoutItsPassword(String rest, String explanation) {
    SQLException e =
        assertThrows(SQLException.class, () -> Rollout.connect(RolloutUrl.PREFIX + rest, null));
    assertEquals("08001", e.getSQLState());
    String message = String.valueOf(e.getMessage());
    assertTrue(message.contains(explanation) && !message.contains("secret"), message);
  }
}
