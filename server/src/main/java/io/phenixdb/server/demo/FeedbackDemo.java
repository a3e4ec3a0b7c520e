package io.phenixdb.server.demo;

import java.io.PrintStream;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * Shows a search that gets better by feedback. A reader who starts from one paper wants the papers
 * that citations link to it. The feedback also helps a later reader, who starts from a similar one.
 */
record FeedbackDemo(Connection connection, Answers answers, TourChecks checks, PrintStream out) {
  private static final int FIRST = 43;
  private static final String SEARCH =
      "SELECT id, HYBRID_EXPLANATION() -> 'answers' AS learned FROM paper ORDER BY"
          + " HYBRID_RANK(embedding <=> (SELECT embedding FROM paper WHERE id = %s)) DESC LIMIT 10";
  private static final String REINFORCE =
      "CALL reinforce_answer('paper', %s, 'like paper %s',"
          + " (SELECT embedding FROM paper WHERE id = %2$s))";

  void run() throws SQLException {
    out.println();
    out.println("== A search that gets better by feedback");
    int second = answers.nearest(FIRST, 1, paper -> paper.id() != FIRST).getFirst();
    List<Integer> useful =
        answers.nearest(FIRST, Integer.MAX_VALUE, paper -> answers.linked(FIRST, paper.id()));
    execute("CALL enable_feedback('paper')");
    out.println("   " + SEARCH.formatted(second));
    long before = search(second, useful, 0);
    out.println("   A reader of the similar paper " + FIRST + " found these useful: " + useful);
    out.println("   " + REINFORCE.formatted(useful.getFirst(), FIRST) + " -- and so on");
    for (int paper : useful) {
      execute(REINFORCE.formatted(paper, FIRST));
    }
    long after = search(second, useful, 10);
    checks.expect(
        after > before, "feedback changed the useful papers from " + before + " to " + after);
    execute("DROP TABLE paper_feedback");
  }

  private long search(int paper, List<Integer> useful, int shown) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(SEARCH.formatted(paper))) {
      ResultTable found = ResultTable.of(rows);
      if (shown > 0) {
        found.lines(shown).forEach(line -> out.println("   " + line));
      }
      long count = found.integers("id").stream().filter(useful::contains).count();
      out.println(
          "   -- " + count + " of the " + useful.size() + " useful papers are among the ten");
      return count;
    }
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
