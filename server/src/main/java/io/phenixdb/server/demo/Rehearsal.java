package io.phenixdb.server.demo;

import io.phenixdb.server.console.ConsoleCommand;
import io.phenixdb.storage.runtime.file.FileTrees;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.util.List;

/**
 * Runs the tour on a few papers and some queries on a database in files, without output. The
 * launcher records the loaded classes and the method profiles, so that later starts are faster.
 */
public final class Rehearsal {
  private static final int PAPERS = 200;
  private static final String WRITING =
      """
      CREATE TABLE item (id BIGINT PRIMARY KEY, name VARCHAR(40), price DECIMAL(9, 2), v DOUBLE);
      INSERT INTO item SELECT i, 'item ' || i % 9, i % 70, i FROM GENERATE_SERIES(1, 40000) AS s (i);
      CHECKPOINT;
      UPDATE item SET price = 1 WHERE id = 2;
      DELETE FROM item WHERE id = 3;
      """;
  private static final String READING =
      """
      SELECT name FROM item WHERE id = 5;
      SELECT name, SUM(price), AVG(v) FROM item WHERE price < 50 GROUP BY name ORDER BY name;
      """;

  private Rehearsal() {}

  /** Runs the rehearsal; 0 when all of its statements have run. */
  public static int run() {
    PaperData data = excerpt(PaperData.bundled());
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:mem:")) {
      for (TourScript.Step step : TourScript.parse(PaperData.text("tour.sql")).steps()) {
        switch (step) {
          case TourScript.Load ignored ->
              new PaperLoader(connection, data, LocalDateTime.of(2026, 1, 1, 0, 0))
                  .load(new PrintStream(OutputStream.nullOutputStream()), false);
          case TourScript.Chapter ignored -> {}
          case TourScript.Statement statement -> run(connection, statement.sql());
        }
      }
      return inFiles();
    } catch (SQLException | IOException e) {
      System.err.println("phenix: the rehearsal has ended early, starts will be slower: " + e);
      return 1;
    }
  }

  private static int inFiles() throws IOException {
    Path folder = Files.createTempDirectory("phenix-rehearsal");
    try {
      return console(folder, WRITING)
          | console(folder, READING)
          | console(folder, PaperData.text("rehearsal.sql"));
    } finally {
      FileTrees.delete(folder);
    }
  }

  private static int console(Path folder, String script) {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    List<String> arguments = List.of(folder.resolve("db").toString(), "-e", script);
    return ConsoleCommand.run(InputStream.nullInputStream(), nowhere, nowhere, arguments);
  }

  private static PaperData excerpt(PaperData data) {
    return new PaperData(
        data.papers().subList(0, PAPERS),
        data.citations().stream()
            .filter(citation -> Math.max(citation.citing(), citation.cited()) <= PAPERS)
            .toList());
  }

  private static void run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      if (statement.execute(sql)) {
        try (ResultSet rows = statement.getResultSet()) {
          ResultTable.of(rows).lines(1);
        }
      }
    }
  }
}
