package io.phenixdb.benchmarks.features;

import io.phenixdb.benchmarks.analytics.Answer;
import io.phenixdb.benchmarks.features.Servers.Side;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/**
 * Times the {@link Block}s through pgjdbc. Each size has a database with the tables of {@code
 * tables.txt}, and each block creates its objects in the schema {@code work}. Confined to one
 * thread.
 */
final class StatementFeatures {
  /** The groups that have a resource with blocks. */
  static final List<Group> GROUPS =
      List.of(
          Group.QUERIES,
          Group.CHANGES,
          Group.ROUTINES,
          Group.DDL,
          Group.CATALOG,
          Group.SESSION,
          Group.ADMINISTRATION);

  private final Servers servers;
  private final Contest contest;
  private final Set<String> loadedUrls = new HashSet<>();

  StatementFeatures(Servers servers, Contest contest) {
    this.servers = servers;
    this.contest = contest;
  }

  void run() throws Exception {
    for (Group group : GROUPS) {
      for (Block block : Block.of(group)) {
        if (block.lines().stream()
            .anyMatch(line -> line.isTimed() && contest.settings().selects(group, line.name()))) {
          run(group, block);
        }
      }
    }
  }

  private void run(Group group, Block block) throws Exception {
    List<Session> sessions = new ArrayList<>();
    try {
      List<Cycle> cycles = new ArrayList<>();
      for (Side side : Servers.sides(contest.settings().peers() && !block.alone())) {
        for (int rows : contest.settings().sizes()) {
          sessions.add(new Session(side, rows));
          cycles.add(sessions.getLast().prepare(block));
        }
      }
      contest.run(group, cycles);
      for (Session session : sessions) {
        session.executeAll(block.statements("end"));
      }
    } catch (SQLException e) {
      contest.report().fail(group, block.title() + ": " + e.getMessage());
    } finally {
      for (Session session : sessions) {
        session.close();
      }
    }
  }

  /** The connection that runs one block on one system at one size. */
  private final class Session {
    private final int rows;
    private final String url;
    private final Statement statement;
    private final Path folder = servers.newFolder();
    private int round;
    private String copied = "";

    Session(Side side, int rows) throws Exception {
      this.rows = rows;
      this.url = servers.url(side, "rows" + rows);
      this.statement = servers.open(side, "rows" + rows);
    }

    Cycle prepare(Block block) throws Exception {
      if (loadedUrls.add(url)) {
        executeAll(FeatureFiles.lines("tables.txt"));
      }
      executeAll(List.of("CREATE SCHEMA work", "SET search_path = work, public"));
      executeAll(block.statements("setup"));
      List<Step> steps = new ArrayList<>();
      steps.add(new Step("next round", Step.Role.UNTIMED, () -> Step.answer(++round)));
      for (Block.Line line : block.lines()) {
        if (line.isInRounds()) {
          steps.add(
              new Step(
                  line.isTimed() ? line.name() : line.sql(), line.role(), () -> execute(line)));
        }
      }
      return new Cycle(steps);
    }

    void executeAll(List<String> statements) throws Exception {
      for (String sql : statements) {
        execute(new Block.Line("setup", false, sql));
      }
    }

    private Answer execute(Block.Line line) throws Exception {
      String sql = filled(line.sql());
      Answer answer =
          sql.matches("COPY .* STD(IN|OUT).*") ? copy(sql) : Step.execute(statement, sql);
      return line.compared() ? answer : Step.NO_ANSWER;
    }

    private String filled(String sql) {
      return sql.replace("{n}", Integer.toString(rows))
          .replace("{i}", Integer.toString(round))
          .replace("{folder}", folder.toString())
          .replace("{url}", url);
    }

    /** {@code COPY FROM STDIN} sends what the last {@code COPY TO STDOUT} received. */
    private Answer copy(String sql) throws Exception {
      CopyManager copies = statement.getConnection().unwrap(PGConnection.class).getCopyAPI();
      if (sql.contains("STDIN")) {
        return Step.answer(copies.copyIn(sql, new StringReader(copied)));
      }
      StringWriter received = new StringWriter();
      copies.copyOut(sql, received);
      copied = received.toString();
      return Step.answer(copied.length());
    }

    void close() throws SQLException {
      statement.getConnection().close();
      Servers.execute(url, List.of("DROP SCHEMA IF EXISTS work CASCADE"));
    }
  }
}
