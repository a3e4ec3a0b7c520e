package io.phenixdb.benchmarks.oltp;

import io.phenixdb.benchmarks.measure.Operation;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A workload whose tables start with primary keys only.
 *
 * @param earlier another workload that the database is tuned for first, or null
 */
record TuningLoad(String name, Loader loader, Client client, @Nullable Client earlier) {
  /** Creates and fills the tables. */
  interface Loader {
    /** Returns the statements that create the indexes chosen by hand. */
    List<String> load(TunedDatabase database) throws SQLException;
  }

  /** Gives the transaction that a terminal repeats. */
  interface Client {
    Operation on(Terminal terminal);
  }

  static TuningLoad tpcc(boolean quick) {
    TpccSize size = quick ? TpccSize.QUICK : new TpccSize(1, 20_000, 3_000);
    return new TuningLoad(
        "TPC-C",
        database -> {
          new TpccLoader(database.terminal(), size).load();
          database
              .terminal()
              .define(List.of("DROP INDEX customer_name", "DROP INDEX orders_customer"));
          return TpccLoader.AFTER_LOADING;
        },
        terminal -> new TpccClient(terminal, size, 0)::next,
        null);
  }

  /** Generated rows in the shape of three tables of Sakila. */
  static TuningLoad rentals(boolean quick) {
    String rows = " FROM generate_series(1, " + (quick ? 5_000 : 160_000) + ") AS g (i)";
    return of(
        "generated rentals",
        List.of(
            "CREATE TABLE inventory (id INT PRIMARY KEY, film INT)",
            "CREATE TABLE rental (id INT PRIMARY KEY, inventory INT, customer INT)",
            "CREATE TABLE payment (id INT PRIMARY KEY, customer INT, amount INT)",
            "INSERT INTO inventory SELECT i, i % 10000 FROM generate_series(1, 45000) AS g (i)",
            "INSERT INTO rental SELECT i, i * 31 % 45000 + 1, i * 7 % 6000" + rows,
            "INSERT INTO payment SELECT i, i * 7 % 6000, i % 10" + rows),
        List.of(
            "CREATE INDEX ON inventory (film)",
            "CREATE INDEX ON rental (inventory)",
            "CREATE INDEX ON rental (customer)",
            "CREATE INDEX ON payment (customer)"),
        List.of(
            "SELECT SUM(amount) FROM payment WHERE customer = ?",
            "SELECT film FROM rental r JOIN inventory i ON i.id = r.inventory WHERE customer = ?",
            "SELECT COUNT(*) FROM inventory i JOIN rental r ON r.inventory = i.id WHERE film = ?"));
  }

  static TuningLoad search(boolean quick) {
    String vector =
        IntStream.rangeClosed(1, 64)
            .mapToObj(j -> "SIN(i % 200 * " + j + ".37) + RANDOM() / 4")
            .collect(Collectors.joining(", ", "CAST(ARRAY[", "] AS VECTOR(64))"));
    return of(
        "vectors and texts",
        List.of(
            "CREATE TABLE doc (id INT PRIMARY KEY, body TEXT, e VECTOR(64))",
            "INSERT INTO doc SELECT i, 'w' || i % 6000 || ' w' || i * 7 % 5999, "
                + vector
                + (" FROM generate_series(1, " + (quick ? 6_000 : 30_000) + ") AS g (i)")),
        List.of(
            "CREATE VECTOR INDEX ON doc (e) DISTANCE EUCLIDEAN",
            "CREATE INDEX ON doc USING gin (to_tsvector('simple', body))"),
        List.of(
            "SELECT id FROM doc ORDER BY e <-> (SELECT e FROM doc WHERE id = ?)"
                + " FETCH FIRST 10 ROWS ONLY WITH TARGET ACCURACY 95",
            "SELECT id FROM doc WHERE to_tsvector('simple', body)"
                + " @@ plainto_tsquery('simple', 'w' || CAST(? AS INT))"));
  }

  /** Queries turn from one column of a table to another. */
  static TuningLoad shift(boolean quick) {
    TuningLoad later =
        of(
            "a workload that shifts",
            List.of(
                "CREATE TABLE event (id INT PRIMARY KEY, account INT, device INT, v INT)",
                "INSERT INTO event SELECT i, i * 7 % 9000, i * 31 % 9001, i % 10"
                    + (" FROM generate_series(1, " + (quick ? 10_000 : 200_000) + ") AS g (i)")),
            List.of("CREATE INDEX ON event (device)"),
            List.of("SELECT SUM(v) FROM event WHERE device = ?"));
    Client earlier = reading(List.of("SELECT SUM(v) FROM event WHERE account = ?"));
    return new TuningLoad(later.name, later.loader, later.client, earlier);
  }

  private static TuningLoad of(
      String name, List<String> tables, List<String> chosen, List<String> queries) {
    Loader loader =
        database -> {
          database.terminal().define(tables);
          return chosen;
        };
    return new TuningLoad(name, loader, reading(queries), null);
  }

  /** A transaction runs each query with one random key. */
  private static Client reading(List<String> queries) {
    return terminal -> {
      Random random = new Random(1);
      return () ->
          terminal.transaction(
              false,
              () -> {
                for (String query : queries) {
                  var unused = terminal.rows(query, 1 + random.nextInt(5_000));
                }
                return true;
              });
    };
  }
}
