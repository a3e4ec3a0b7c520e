package io.phenixdb.tests.program;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * PostgreSQL's side of one program. SQL leaves open in which order a statement visits rows, and
 * triggers can see that order. So a statement that disagrees is undone, and tried again with the
 * tables in other physical orders and with other join methods. Confined to one thread.
 */
final class Judge {
  static final int ORDERS = 24;
  private static final List<String> JOINS = List.of("nestloop", "hashjoin", "mergejoin");

  private static final Pattern MERGED_ROWS =
      Pattern.compile("(?<=USING \\(VALUES )[(), \\d]+(?=\\) AS v )");

  /**
   * A commit fires deferred triggers in rounds, and those that they set off wait for the next one.
   * SET CONSTRAINTS would run those at once, so the first trigger of each round defers them again.
   */
  private static final String ROUNDS_OF_A_COMMIT =
      """
      CREATE TABLE round (remaining int);
      CREATE FUNCTION next_round() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN
        SET CONSTRAINTS ALL DEFERRED;
        INSERT INTO round SELECT NEW.remaining - 1 WHERE NEW.remaining > 1;
        RETURN NULL;
      END$$;
      CREATE CONSTRAINT TRIGGER next_round AFTER INSERT ON round INITIALLY DEFERRED
        FOR EACH ROW EXECUTE FUNCTION next_round()
      """;

  /** The default partition is visited last. Each row stays in its partition. */
  private static final String REVERSED_PARTITIONS =
      """
      ALTER TABLE t3 DETACH PARTITION low; ALTER TABLE t3 DETACH PARTITION high;
      ALTER TABLE t3 ATTACH PARTITION high FOR VALUES FROM (3) TO (MAXVALUE);
      ALTER TABLE t3 ATTACH PARTITION low DEFAULT;
      """;

  /** Each round adds a note, and triggers stop writing at 30 notes. */
  private static final int ROUNDS = 31;

  private final Connection connection;
  private final int orders;
  private final String shardOrder;
  private final Random random = new Random(1);
  private boolean inTransaction;
  private boolean defersTriggers;

  enum Verdict {
    RIGHT,
    RIGHT_IN_ANOTHER_ORDER,
    /** The program ends, because the statement is undone together with its {@link ShardOrder}. */
    RIGHT_IN_THE_ORDER_OF_SHARDS,
    /** A referential action has visited the partitions in reverse. The program ends likewise. */
    RIGHT_IN_ANOTHER_ORDER_OF_PARTITIONS,
    /** The answers of PostgreSQL differ among themselves, and none is the given one. */
    DEPENDS_ON_THE_ORDER,
    WRONG
  }

  record Ruling(Verdict verdict, Answer expected) {}

  /**
   * A judge that tries so many other orders.
   *
   * @param shardOrder the preparation of {@link ShardOrder}; empty without shards
   */
  Judge(Connection connection, int orders, String shardOrder) throws SQLException {
    this.shardOrder = shardOrder;
    this.orders = orders;
    this.connection = connection;
    run("ROLLBACK; DROP SCHEMA public CASCADE; CREATE SCHEMA public");
    run("SET enable_indexscan = off; SET enable_bitmapscan = off; SET jit = off");
    run("SET statement_timeout = '1min'");
  }

  private void run(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /**
   * Runs a statement, whose effects are kept if it agrees.
   *
   * @param before has the rows in the order in which the other database scanned them
   */
  Ruling judge(String sql, Answer actual, Answer before, List<String> tables) throws SQLException {
    if (sql.matches("(BEGIN|COMMIT|ROLLBACK|SAVEPOINT|RELEASE).*")) {
      inTransaction = sql.equals("BEGIN") || (inTransaction && sql.contains(" "));
      Answer expected = Answer.of(connection, sql).in(connection, tables);
      return new Ruling(expected.agreesWith(actual) ? Verdict.RIGHT : Verdict.WRONG, expected);
    }
    // PhenixDB binds a body that is given as a string when it runs, and any other at once.
    run("SET check_function_bodies = " + (sql.contains("$$") ? "off" : "on"));
    if (!defersTriggers && sql.startsWith("CREATE CONSTRAINT TRIGGER")) {
      defersTriggers = true;
      run(ROUNDS_OF_A_COMMIT);
    }
    Answer first = attempt(withSchemas(sql), actual::agreesWith, "", tables);
    if (first.agreesWith(actual)) {
      return new Ruling(Verdict.RIGHT, first);
    }
    boolean same = true;
    boolean sameOutline = true;
    for (int i = 0; i < orders; i++) {
      Answer other =
          attempt(shuffled(sql, i), actual::agreesWith, reordering(before, tables, i), tables);
      if (other.agreesWith(actual)) {
        return new Ruling(Verdict.RIGHT_IN_ANOTHER_ORDER, other);
      }
      same &= other.agreesWith(first);
      sameOutline &= other.outline().equals(first.outline());
    }
    boolean wrong = same || (sameOutline && !first.outline().equals(actual.outline()));
    for (int i = 0; wrong && !shardOrder.isEmpty() && i < JOINS.size(); i++) {
      Answer other = attempt(sql, _ -> false, reordering(before, tables, i) + shardOrder, tables);
      if (other.agreesWith(actual)) {
        return new Ruling(Verdict.RIGHT_IN_THE_ORDER_OF_SHARDS, other);
      }
    }
    if (wrong && tables.containsAll(List.of("low", "high"))) {
      String reversed = reordering(before, tables, 0) + REVERSED_PARTITIONS + shardOrder;
      Answer other = attempt(sql, _ -> false, reversed, tables);
      if (other.agreesWith(actual)) {
        return new Ruling(Verdict.RIGHT_IN_ANOTHER_ORDER_OF_PARTITIONS, other);
      }
    }
    return new Ruling(wrong ? Verdict.WRONG : Verdict.DEPENDS_ON_THE_ORDER, first);
  }

  /**
   * The statement with the schema in the calls of an immutable function, which means the same.
   * PostgreSQL 15 builds an index with the search path, as we do, but the judge's version does not.
   */
  private static String withSchemas(String sql) {
    int body = sql.matches("(?s)CREATE [^$]* IMMUTABLE .*") ? sql.indexOf("$$") : -1;
    return body < 0
        ? sql
        : sql.substring(0, body) + sql.substring(body).replaceAll("\\bf\\d+\\(", "public.$0");
  }

  /** The statement with the source rows of a MERGE in another order. */
  private String shuffled(String sql, int attempt) {
    return MERGED_ROWS
        .matcher(sql)
        .replaceFirst(found -> {
          List<String> rows = Arrays.asList(found.group().split("(?<=\\)), ", -1));
          if (attempt % 2 == 1) {
            Collections.shuffle(rows, random);
          }
          return Matcher.quoteReplacement(String.join(", ", rows));
        });
  }

  /** The first orders are those of the other database and of the keys. CLUSTER fires no trigger. */
  private String reordering(Answer before, List<String> tables, int attempt) {
    StringBuilder sql = new StringBuilder();
    for (String table : tables) {
      List<Integer> keys = new ArrayList<>();
      for (String row : before.contents().getOrDefault(table, List.of())) {
        keys.add(Integer.valueOf(row.substring(1, row.indexOf(','))));
      }
      if (attempt / JOINS.size() == 1) {
        Collections.sort(keys);
      } else if (attempt >= JOINS.size()) {
        Collections.shuffle(keys, random);
      }
      // Until a scan has seen that an update was undone, CLUSTER does not move its row.
      sql.append("SELECT count(*) FROM " + table + "; ");
      sql.append(
          "CREATE INDEX o ON %s (array_position(ARRAY%s::int[], id)); CLUSTER %1$s USING o; DROP INDEX o; "
              .formatted(table, keys));
    }
    for (int i = 0; i < JOINS.size(); i++) {
      sql.append("SET LOCAL enable_%s = %s; ".formatted(JOINS.get(i), attempt % JOINS.size() == i));
    }
    return sql.toString();
  }

  private Answer attempt(
      String sql, Predicate<Answer> kept, String preparation, List<String> tables)
      throws SQLException {
    run(inTransaction ? "SAVEPOINT attempt" : "BEGIN");
    String undo = inTransaction ? "ROLLBACK TO attempt; RELEASE attempt" : "ROLLBACK";
    boolean inRounds = defersTriggers && !inTransaction;
    if (inRounds) {
      run("INSERT INTO round VALUES (" + ROUNDS + ")");
    }
    // Tables with pending trigger events cannot be reordered, which counts as another answer.
    Answer answer = Answer.of(connection, preparation);
    answer = answer.failed() ? answer : Answer.of(connection, sql);
    if (!answer.failed() && !inTransaction) {
      Answer deferred =
          Answer.of(connection, "SET CONSTRAINTS ALL IMMEDIATE;".repeat(inRounds ? ROUNDS + 1 : 1));
      answer = deferred.failed() ? deferred : answer;
    }
    if (answer.failed()) {
      run(undo);
      return answer.in(connection, tables);
    }
    answer = answer.in(connection, tables);
    run(!kept.test(answer) ? undo : inTransaction ? "RELEASE attempt" : "COMMIT");
    return answer;
  }
}
