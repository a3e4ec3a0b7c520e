package io.phenixdb.sqltests.equivalence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Moves one random table through every kind of storage, and asks the same queries in each. Used
 * once.
 */
final class Round {
  private static final int MAX_REPORTED_CHARACTERS = 300;
  private static final int WIDE_CHARACTERS = 1_000;
  private static final int PAIRS = 4;
  private static final String SEGMENTS = "SELECT count(*) FROM sys.segments WHERE table_name = 't'";

  private final TypeSample type;
  private final Port port;
  private final Random random;
  private final List<String> pool;
  private final int rows;
  private final Map<Query, Client.Answer> expected = new LinkedHashMap<>();
  private final List<Query> queries;
  private final List<String> findings = new ArrayList<>();
  private int shapes;

  /**
   * A round for a type.
   *
   * @param brief whether it has a small table and, unless the type is a number, a third of the
   *     queries
   */
  Round(TypeSample type, Port port, Random random, boolean brief) {
    this.type = type;
    this.port = port;
    this.random = random;
    // With few values, zone maps skip blocks.
    this.pool =
        Stream.concat(
                brief || random.nextInt(3) == 0 ? type.edges().stream() : Stream.empty(),
                Stream.generate(() -> type.value(random)).limit(random.nextInt(2, 12)))
            .toList();
    this.rows =
        !brief && random.nextInt(3) == 0 ? random.nextInt(1_100, 10_000) : 3 * pool.size() + 3;
    this.queries =
        Query.all(type, this::value, random).stream()
            .filter(_ -> !brief || type.isNumber() || random.nextInt(3) == 0)
            .toList();
  }

  private Value value() {
    String text = random.nextBoolean() ? pool.get(random.nextInt(pool.size())) : type.value(random);
    if (type.isNumber() && random.nextInt(4) == 0) { // A number that the column may not hold
      text =
          random.nextInt(-20, 200)
              + List.of("", ".5", ".00001", "e2", "e-1", "0000000000").get(random.nextInt(6));
    }
    return Value.of(text, type);
  }

  /** Returns the differences. */
  List<String> run(Client plain, Client sharded) throws SQLException {
    boolean sorted = random.nextBoolean();
    create(plain, "");
    plain.setAutoCommit(false);
    fill(plain, sorted);
    queries.forEach(query -> expected.put(query, plain.ask(query.inShape(shapes++).text())));
    checkReference();
    plain.setAutoCommit(true);
    compare(plain, "delta");
    compareSharedPlans(plain);
    inSegments(plain);
    comparePairs(plain);
    compareSingles(plain);
    create(
        sharded,
        type.sql().matches("JSON.*|VECTOR\\(.*|.*\\[]") || random.nextInt(3) == 0
            ? " DISTRIBUTED BY (id)"
            : " DISTRIBUTED BY (v)");
    fill(sharded, sorted);
    if (random.nextBoolean()) {
      index(sharded);
      sharded.run("CHECKPOINT");
    }
    compare(sharded, "sharded");
    return findings;
  }

  private void inSegments(Client client) throws SQLException {
    client.run("CHECKPOINT");
    assertNotEquals(List.of("0"), client.ask(SEGMENTS).rows());
    compare(client, "segments");
    client.run("UPDATE t SET v = v WHERE id % 3 > 0", "CHECKPOINT");
    assertEquals(List.of("0"), client.ask(SEGMENTS + " AND deleted_rows > 0").rows());
    compare(client, "compacted");
    client.run("ALTER TABLE t SET TIER COLD");
    assertEquals(List.of("0"), client.ask(SEGMENTS + " AND tier <> 'COLD'").rows());
    compare(client, "COLD");
    index(client);
    client.run("UPDATE t SET v = v WHERE id % 4 = 0");
    client.setAutoCommit(false);
    client.run("UPDATE t SET v = v WHERE id % 4 = 1");
    compare(client, "indexed");
    client.setAutoCommit(true);
  }

  /** Each column has two values, so that its zone map excludes as much as possible. */
  private void comparePairs(Client client) throws SQLException {
    List<String> values = pool.stream().filter(text -> text.length() <= WIDE_CHARACTERS).toList();
    if (values.isEmpty()) {
      return;
    }
    Supplier<String> row =
        () ->
            random
                .ints(PAIRS, 0, values.size())
                .mapToObj(i -> Value.quote(values.get(i)))
                .collect(Collectors.joining(", ", "(", ")"));
    client.run(
        IntStream.range(0, PAIRS)
            .mapToObj(i -> "v" + i + " " + type)
            .collect(Collectors.joining(", ", "CREATE TABLE pair (", ")")),
        "INSERT INTO pair VALUES " + row.get() + ", " + row.get());
    List<Query> ranges = new ArrayList<>();
    for (int i = 0; i < PAIRS; i++) {
      for (String text : values) {
        ranges.add(
            new Query(
                "SELECT count(*) FROM pair WHERE v" + i + (i % 2 == 0 ? " <= ?" : " >= ?"),
                List.of(Value.of(text, type))));
      }
    }
    ranges.forEach(query -> expected.put(query, client.ask(query.sql(), query.values())));
    client.run("CHECKPOINT");
    ranges.forEach(query -> check("two values", query, client.ask(query.sql(), query.values())));
  }

  /** Each column has one value or none, which is the extreme case for its encoding. */
  private void compareSingles(Client client) throws SQLException {
    client.run(
        IntStream.rangeClosed(0, pool.size())
            .mapToObj(i -> "v" + i + " " + type)
            .collect(Collectors.joining(", ", "CREATE TABLE single (", ")")),
        pool.stream()
            .map(Value::quote)
            .collect(Collectors.joining(", ", "INSERT INTO single VALUES (NULL, ", ")")));
    Query all = new Query("SELECT * FROM single", List.of());
    expected.put(all, client.ask(all.sql()));
    client.run("ALTER TABLE single SET TIER " + (random.nextBoolean() ? "WARM" : "COLD"));
    check("one value", all, client.ask(all.sql()));
  }

  private void create(Client client, String distribution) throws SQLException {
    client.run(
        "DROP TABLE IF EXISTS t, pool, pair, single",
        "CREATE TABLE pool (id INT, v " + type + ")",
        "CREATE TABLE t (id INT, v " + type + ")" + distribution,
        IntStream.range(0, pool.size())
            .mapToObj(i -> "(" + (i + 1) + ", " + Value.quote(pool.get(i)) + ")")
            .collect(Collectors.joining(", ", "INSERT INTO pool VALUES ", "")));
  }

  /** A sorted table has no NULL, so that its segment is searched by rank. Wide values are rare. */
  private void fill(Client client, boolean sorted) throws SQLException {
    client.run(
        "INSERT INTO t SELECT i, v FROM generate_series(1, %d) g(i) %s JOIN pool p ON p.id = i %% %d AND (i < 60 OR p.id NOT IN (0%s)) ORDER BY %s"
            .formatted(
                rows,
                sorted ? "" : "LEFT",
                pool.size() + 1,
                IntStream.range(0, pool.size())
                    .filter(i -> pool.get(i).length() > WIDE_CHARACTERS)
                    .mapToObj(i -> ", " + (i + 1))
                    .collect(Collectors.joining()),
                sorted ? "v" : "i"));
  }

  /** JSON and vectors with a dimension have no ordered index. */
  private void index(Client client) throws SQLException {
    client.run(
        type.sql().matches("JSON.*|VECTOR\\(.*")
            ? "CREATE INDEX ON t (id)"
            : "CREATE INDEX ON t (v" + (random.nextBoolean() ? ", id)" : ")"));
  }

  /** Errors agree with each other too, so only those that the data can cause are accepted. */
  private void checkReference() {
    expected.forEach((query, answer) -> {
      if (answer.failed() && !answer.state().equals("22003")) {
        report("uncommitted", query, answer);
      }
    });
  }

  private void compare(Client client, String storage) {
    for (Query query : queries) {
      check(storage + ", literal", query, client.ask(query.text()));
      if (!query.values().isEmpty()) {
        check(storage + ", parameter", query, client.ask(query.sql(), query.values()));
      }
    }
  }

  /** The second statement of a shape runs the plan that it shares with all later ones. */
  private void compareSharedPlans(Client client) {
    List<Query> all = new ArrayList<>(queries);
    if (type.isNumber()) {
      Stream.concat(
              Stream.of("2"),
              pool.stream().filter(text -> text.matches("-?\\d{1,3}\\.\\d*[1-46-9]")).limit(1))
          .flatMap(Query::ofLiteral)
          .forEach(query -> {
            expected.put(query, client.ask(query.inShape(shapes++).text()));
            all.add(query);
          });
    }
    for (Query query : all) {
      if (!query.values().isEmpty()) {
        Query shape = query.inShape(shapes++);
        var unused = client.ask(shape.withOtherLiterals().text());
        check("shared plan", query, client.ask(shape.text()));
      }
    }
  }

  private void check(String way, Query query, Client.Answer answer) {
    if (!answer.agreesWith(expected.get(query))) {
      report(way, query, answer);
    }
  }

  private void report(String way, Query query, Client.Answer answer) {
    String text = shortened(query.text());
    if (findings.stream().noneMatch(finding -> finding.contains(text))) {
      findings.add(
          "%s, %s, %s: %s%n  first: %s%n  now:   %s"
              .formatted(type, port, way, text, shortened(expected.get(query)), shortened(answer)));
    }
  }

  private static String shortened(Object value) {
    String text = value.toString();
    return text.length() <= MAX_REPORTED_CHARACTERS
        ? text
        : text.substring(0, MAX_REPORTED_CHARACTERS) + "...";
  }
}
