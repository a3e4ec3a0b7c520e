package io.phenixdb.server.mcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Notes belong to their user, also in a table that an earlier release has created without a policy.
 */
@Tag("long")
class NotesTest {
  private static final String URL = "jdbc:phenix:mem:notes";
  private static final String ALL = "SELECT body FROM assistant_note";

  private static Reading as(String user) {
    Properties properties = new Properties();
    properties.setProperty("user", user);
    return new Reading(URL, properties, 10, 30);
  }

  private static Notes notes(String user) throws SQLException {
    try (Connection connection = as(user).connect()) {
      return Notes.in(connection, as(user));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void nobodyRecallsOrForgetsTheNotesOfAnother(boolean earlier) throws SQLException {
    try (Connection admin = as("admin").connect();
        Statement statement = admin.createStatement()) {
      for (String user : List.of("admin SUPERUSER", "ann", "bob")) {
        statement.execute("CREATE USER " + user);
      }
      if (earlier) {
        statement.execute(
            "CREATE TABLE assistant_note (id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,"
                + " body VARCHAR NOT NULL, noted_by VARCHAR DEFAULT CURRENT_USER,"
                + " noted_at TIMESTAMP WITH TIME ZONE DEFAULT CURRENT_TIMESTAMP NOT NULL)");
        statement.execute("CREATE FULLTEXT INDEX assistant_note_words ON assistant_note (body)");
        statement.execute("INSERT INTO assistant_note (body, noted_by) VALUES ('old idea', 'ann')");
      } else {
        notes("admin");
      }
      statement.execute("GRANT SELECT, INSERT, DELETE ON assistant_note TO ann, bob");
      if (earlier) {
        assertEquals(
            "42501",
            assertThrows(SQLException.class, () -> Notes.requirePrivate(as("bob"))).getSQLState());
        assertEquals("42501", assertThrows(SQLException.class, () -> notes("ann")).getSQLState());
        notes("admin");
        assertTrue(notes("ann").recall("ideas").contains("old idea"));
      }
      long secret = notes("ann").remember("a secret plan", "");
      notes("bob").remember("an open plan", "");
      for (String user : List.of("bob", "admin")) {
        Notes notes = notes(user);
        assertFalse((notes.recall("") + notes.recall("plan")).contains("secret"), user);
        assertFalse(notes.forget(secret), user);
        assertFalse(notes.reinforce(secret, true, "plan"), user);
      }
      Notes.requirePrivate(as("bob"));
      assertEquals(
          "{\"columns\":[\"body\"],\"rows\":[[\"an open plan\"]]}",
          as("bob").answer(ALL, List.of()));
      assertTrue(notes("ann").recall("plan").contains("secret"));
      assertTrue(notes("bob").forgetAll().startsWith("deleted 1 notes; they stay"));
      assertTrue(notes("ann").forget(secret));
    }
  }
}
