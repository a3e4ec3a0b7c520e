package io.phenixdb.embeddings;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The function with the model in the process. */
class EmbedFunctionTest {
  private static String first(PreparedStatement query, String text) throws SQLException {
    query.setString(1, text);
    try (ResultSet rows = query.executeQuery()) {
      rows.next();
      return rows.getString(1);
    }
  }

  @Test
  void aQuestionFindsWhatIsMeant() throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:mem:");
        Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE TABLE note (id INT PRIMARY KEY, body VARCHAR, embedding VECTOR(384) GENERATED"
              + " ALWAYS AS (EMBED(body)) STORED)");
      statement.execute(
          "INSERT INTO note (id, body) VALUES (1, 'The cat sleeps on the sofa'), (2, 'Interest"
              + " rates rose again'), (3, 'It will rain tomorrow'), (4, NULL)");
      statement.execute("CREATE VECTOR INDEX ON note (embedding) DISTANCE COSINE");
      String nearest = "SELECT body FROM note ORDER BY embedding <=> EMBED(?) LIMIT 1";
      try (PreparedStatement query = connection.prepareStatement(nearest)) {
        assertEquals("It will rain tomorrow", first(query, "Do I need an umbrella?"));
        assertEquals("Interest rates rose again", first(query, "What do banks do?"));
      }
      try (PreparedStatement plan = connection.prepareStatement("EXPLAIN " + nearest)) {
        plan.setString(1, "a pet");
        StringBuilder text = new StringBuilder();
        try (ResultSet rows = plan.executeQuery()) {
          while (rows.next()) {
            text.append(rows.getString(1)).append('\n');
          }
        }
        assertTrue(text.toString().contains("VectorSearch"), text.toString());
      }
      statement.execute("UPDATE note SET body = 'My dog barks' WHERE id = 2");
      try (PreparedStatement query = connection.prepareStatement(nearest)) {
        assertEquals("My dog barks", first(query, "hound"));
      }
    }
  }

  @Test
  void everyTextHasAVectorOrNone() throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:mem:");
        PreparedStatement query = connection.prepareStatement("SELECT VECTOR_DIMS(EMBED(?))")) {
      assertNull(first(query, ""));
      assertNull(first(query, " \t\n"));
      for (String text :
          List.of("\u200b", "\u2003", "?!", "東京 🐈", "a\0b", "word ".repeat(400_000))) {
        assertEquals("384", first(query, text));
      }
    }
  }

  @Test
  @Timeout(300)
  void theBackgroundFillsVectorsAndSaysSo() throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:mem:");
        Statement statement = connection.createStatement();
        PreparedStatement filled =
            connection.prepareStatement(
                "SELECT MAX(filled) FROM sys.embeddings WHERE table_name = ? AND waiting = 0")) {
      statement.execute(
          "CREATE TABLE memo (id INT PRIMARY KEY, body VARCHAR, embedding VECTOR(384) GENERATED"
              + " ALWAYS AS (EMBED_LATER(body)) STORED)");
      statement.execute(
          "INSERT INTO memo (id, body) VALUES (1, 'It will rain'), (2, 'My dog barks'), (3, '')");
      while (!"2".equals(first(filled, "memo")) && !Thread.currentThread().isInterrupted()) {
        Thread.yield();
      }
      try (PreparedStatement query =
          connection.prepareStatement(
              "SELECT body FROM memo ORDER BY embedding <=> EMBED(?) LIMIT 1")) {
        assertEquals("My dog barks", first(query, "hound"));
      }
    }
  }

  @Test
  void theModelReads128Tokens() {
    MiniLm model = new MiniLm();
    String within = "word ".repeat(120);
    assertFalse(Arrays.equals(model.embed(within + "cat"), model.embed(within + "ship")));
    String beyond = "word ".repeat(128);
    assertArrayEquals(model.embed(beyond + "cat"), model.embed(beyond + "ship"));
  }
}
