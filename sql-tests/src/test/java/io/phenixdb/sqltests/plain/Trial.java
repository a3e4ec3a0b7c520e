package io.phenixdb.sqltests.plain;

import io.phenixdb.sqltests.generator.Draw;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One scenario in an empty schema of the engine and of PostgreSQL. The engine gets statements that
 * use a feature, and PostgreSQL gets plain SQL with the same meaning. Confined to one thread.
 */
final class Trial {
  private final Client engine;
  private final Client postgres;
  private final Draw draw;
  private final Path folder;
  private final boolean sharded;
  private final List<String> script = new ArrayList<>();
  private final List<String> judged = new ArrayList<>();
  private final List<String> findings = new ArrayList<>();
  private String zone = "UTC";
  private int comparisons;

  /** Ends a scenario after a difference. */
  private static final class Ended extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  Trial(Client engine, Client postgres, Draw draw, Path folder, boolean sharded) {
    this.engine = engine;
    this.postgres = postgres;
    this.draw = draw;
    this.folder = folder;
    this.sharded = sharded;
  }

  /**
   * Empties the schema, and runs a scenario in it.
   *
   * @return the differences, each with the statements that lead to it
   */
  List<String> run(Scenario scenario) {
    for (Client client : List.of(engine, postgres)) {
      var _ = client.run("ROLLBACK");
    }
    try {
      define("DISCARD TEMP");
      define("DROP SCHEMA IF EXISTS trial CASCADE");
      define("CREATE SCHEMA trial");
      define("SET search_path = trial");
      setZone(zone);
      scenario.run(this);
      return findings;
    } catch (Ended _) {
      return findings;
    }
  }

  Draw draw() {
    return draw;
  }

  /** A folder for files of the engine. */
  Path folder() {
    return folder;
  }

  /** How many answers were compared that had rows. */
  int comparisons() {
    return comparisons;
  }

  /** The statements that succeeded with the answers of their equivalents. */
  List<String> judged() {
    return judged;
  }

  /** Sets the time zone of both sessions. */
  void setZone(String name) {
    zone = name;
    define("SET TIME ZONE '" + name + "'");
  }

  /** Runs a statement on both that must succeed. */
  void define(String sql) {
    define(sql, sql);
  }

  void define(String own, String plain) {
    command(own);
    var _ = expected(plain, false);
    judged.add(own);
  }

  /** Runs a statement on the engine alone that must succeed. */
  void command(String own) {
    check(
        own,
        "",
        attempt(own) instanceof Answer answer && answer.failed() ? answer.toString() : null);
  }

  /** Runs a statement on the engine alone. */
  Answer attempt(String own) {
    script.add(own + ";");
    return engine.run(own);
  }

  /** Spreads a table over the shards, if the database has any. */
  void distribute(String table, String key) {
    if (sharded) {
      command("ALTER TABLE %s SET DISTRIBUTED BY (%s)".formatted(table, key));
    }
  }

  /** Moves rows into segments, or restarts the engine. */
  void maintain() {
    if (draw.chance(50)) {
      command("CHECKPOINT");
      return;
    }
    script.add("-- Restart.");
    engine.reconnect();
    command("SET search_path = trial");
    setZone(zone);
  }

  /** Runs a modification on both. They must count the same rows, or raise the same error. */
  void change(String own, String plain) {
    Answer expected = expected(plain, true).sorted();
    Answer actual = attempt(own).sorted();
    if (actual.failed() && expected.failed()) {
      goOnAfter(own, plain, actual.differenceFrom(expected));
    } else {
      check(own, plain, actual.differenceFrom(expected));
    }
    if (!expected.failed()) {
      judged.add(own);
    }
  }

  void change(String sql) {
    change(sql, sql);
  }

  /** Compares the rows of two queries in any order. */
  void compare(String own, String plain) {
    compare(own, plain, Answer::sorted);
  }

  /** Compares a part or a form of the answers of two queries. */
  void compare(String own, String plain, UnaryOperator<Answer> form) {
    Answer expected = form.apply(expected(plain, false));
    comparisons += expected.rows().isEmpty() ? 0 : 1;
    Answer actual = engine.run(own);
    if (actual.failed()) {
      goOnAfter(own, plain, actual.differenceFrom(expected));
    } else {
      check(own, plain, form.apply(actual).differenceFrom(expected));
      judged.add(own);
    }
  }

  /** The first column of a query that PostgreSQL alone runs. */
  List<String> column(String plain) {
    return expected(plain, false).rows().stream().map(List::getFirst).toList();
  }

  private Answer expected(String plain, boolean mayViolateConstraint) {
    Answer answer = postgres.run(plain);
    if (answer.failed() && !(mayViolateConstraint && answer.state().startsWith("23"))) {
      throw new IllegalStateException("PostgreSQL refuses " + plain + ": " + answer.message());
    }
    return answer;
  }

  private void check(String own, String plain, @Nullable String difference) {
    if (difference != null) {
      goOnAfter(own, plain, difference);
      throw new Ended();
    }
  }

  /** Notes a difference that leaves the tables equal, so that it hides no later one. */
  private void goOnAfter(String own, String plain, @Nullable String difference) {
    if (difference != null) {
      findings.add(
          "%s\n-- Of: %s\n-- PostgreSQL: %s\n%s"
              .formatted(difference, own, plain, String.join("\n", script)));
    }
  }
}
