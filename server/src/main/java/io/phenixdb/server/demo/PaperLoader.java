package io.phenixdb.server.demo;

import io.phenixdb.server.demo.PaperData.Citation;
import io.phenixdb.server.demo.PaperData.Paper;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.LocalDateTime;
import java.util.Arrays;

/**
 * Loads papers, their words and citations in transactions of a thousand rows. Confined to one
 * thread.
 */
final class PaperLoader {
  private static final int ROWS_PER_TRANSACTION = 1_000;

  private final Connection connection;
  private final PaperData data;
  private final LocalDateTime now;

  PaperLoader(Connection connection, PaperData data, LocalDateTime now) {
    this.connection = connection;
    this.data = data;
    this.now = now;
  }

  void load(PrintStream out, boolean terminal) throws SQLException {
    connection.setAutoCommit(false);
    try {
      loadPapers(new ProgressBar(out, terminal, "papers", data.papers().size()));
      loadTerms();
      loadCitations(new ProgressBar(out, terminal, "citations", data.citations().size()));
    } finally {
      connection.rollback();
      connection.setAutoCommit(true);
    }
  }

  private void loadPapers(ProgressBar progress) throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO paper VALUES (?, ?, ?, ?, ?, ?)")) {
      int done = 0;
      for (Paper paper : data.papers()) {
        insert.setInt(1, paper.id());
        insert.setString(2, paper.name());
        insert.setString(3, paper.topic());
        insert.setInt(4, paper.words());
        insert.setTimestamp(5, Timestamp.valueOf(now.minusDays(data.ageDays(paper.id()))));
        insert.setObject(6, paper.embedding());
        insert.addBatch();
        done++;
        if (done % ROWS_PER_TRANSACTION == 0 || done == data.papers().size()) {
          commit(insert);
        }
        progress.update(done);
      }
    }
  }

  private void loadTerms() throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO paper_terms VALUES (?, ?)")) {
      for (Paper paper : data.papers()) {
        insert.setInt(1, paper.id());
        insert.setString(2, String.join(" ", paper.terms()));
        insert.addBatch();
        if (paper.id() % ROWS_PER_TRANSACTION == 0 || paper.id() == data.papers().size()) {
          commit(insert);
        }
      }
    }
  }

  private void loadCitations(ProgressBar progress) throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO cites (citing, cited) VALUES (?, ?)")) {
      int done = 0;
      for (Citation citation : data.citations()) {
        insert.setInt(1, citation.citing());
        insert.setInt(2, citation.cited());
        insert.addBatch();
        done++;
        if (done % ROWS_PER_TRANSACTION == 0 || done == data.citations().size()) {
          commit(insert);
        }
        progress.update(done);
      }
    }
  }

  private void commit(PreparedStatement insert) throws SQLException {
    int[] counts = insert.executeBatch();
    if (Arrays.stream(counts).anyMatch(count -> count != 1)) {
      throw new SQLException("a batch of inserts reported counts other than one a row");
    }
    connection.commit();
  }

  /** Runs the first chapter of the tour, which creates and fills the tables. */
  void createAndLoad(PrintStream out, boolean terminal) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (TourScript.Step step : TourScript.parse(PaperData.text("tour.sql")).steps()) {
        if (step instanceof TourScript.Load) {
          load(out, terminal);
        } else if (step instanceof TourScript.Statement first && first.chapter() == 0) {
          statement.execute(first.sql());
        }
      }
    }
  }
}
