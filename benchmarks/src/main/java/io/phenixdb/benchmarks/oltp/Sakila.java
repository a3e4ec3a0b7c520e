package io.phenixdb.benchmarks.oltp;

import io.phenixdb.server.console.ConsoleCommand;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * A rental shop on the Sakila sample database, which uses Sakila's own functions and views. The
 * indexes chosen by hand are those of its schema, and one for each foreign key.
 */
final class Sakila {
  private static final List<String> FILES =
      List.of("postgres-sakila-schema.sql", "postgres-sakila-insert-data-using-copy.sql");
  private static final int CUSTOMERS = 599;
  private static final int FILMS = 1_000;
  private static final int RENTS_ONE_IN = 10;
  private static final int REPORTS_ONE_IN = 200;

  private final Terminal terminal;
  private final Random random = new Random(1);

  private Sakila(Terminal terminal) {
    this.terminal = terminal;
  }

  /** The workload over the PostgreSQL files of github.com/jOOQ/sakila in a folder. */
  static TuningLoad load(Path folder) {
    return new TuningLoad(
        "Sakila",
        database -> {
          FILES.forEach(file -> runScript(database, folder.resolve(file)));
          return dropIndexes(database);
        },
        terminal -> {
          Sakila shop = new Sakila(terminal);
          return () -> terminal.transaction(true, shop::serve);
        },
        null);
  }

  private static void runScript(TunedDatabase database, Path file) {
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output);
    List<String> arguments = List.of(database.url(), "-f", file.toString());
    if (ConsoleCommand.run(InputStream.nullInputStream(), out, out, arguments) != 0) {
      throw new IllegalStateException("cannot load " + file + ": " + output);
    }
  }

  /** Drops indexes and foreign keys, which bring indexes. Returns statements for all of these. */
  private static List<String> dropIndexes(TunedDatabase database) throws SQLException {
    List<String> chosen = new ArrayList<>();
    List<String> drops = new ArrayList<>();
    for (String[] index :
        database.rows(
            "SELECT CAST(indexrelid AS REGCLASS), pg_get_indexdef(indexrelid) FROM pg_index"
                + " WHERE NOT indisprimary")) {
      drops.add("DROP INDEX " + index[0]);
      chosen.add(index[1]);
    }
    for (String[] key :
        database.rows(
            """
            SELECT CAST(conrelid AS REGCLASS), conname, attname,
              (SELECT COUNT(*) FROM pg_index WHERE indrelid = conrelid AND indkey[0] = attnum)
            FROM pg_constraint JOIN pg_attribute ON attrelid = conrelid AND attnum = conkey[1]
            WHERE contype = 'f'\
            """)) {
      drops.addFirst("ALTER TABLE " + key[0] + " DROP CONSTRAINT " + key[1]);
      if (key[3].equals("0")) {
        chosen.add("CREATE INDEX ON " + key[0] + " (" + key[2] + ")");
      }
    }
    database.terminal().define(drops);
    return chosen;
  }

  /** A customer asks for a film, and sometimes rents it. */
  private boolean serve() throws SQLException {
    int customer = 1 + random.nextInt(CUSTOMERS);
    int film = 1 + random.nextInt(FILMS);
    int store = 1 + random.nextInt(2);
    read("SELECT * FROM customer_list WHERE id = ?", customer);
    read("SELECT * FROM film_list WHERE fid = ?", film);
    read("SELECT SUM(amount) FROM payment WHERE customer_id = ?", customer);
    read(
        "SELECT title, rental_date FROM rental JOIN inventory USING (inventory_id)"
            + " JOIN film USING (film_id) WHERE customer_id = ? AND return_date IS NULL",
        customer);
    read("SELECT inventory_held_by_customer(i) FROM film_not_in_stock(?, ?) AS f (i)", film, store);
    List<String[]> copies =
        terminal.rows("SELECT * FROM film_in_stock(?, ?) ORDER BY 1", film, store);
    if (random.nextInt(RENTS_ONE_IN) == 0 && !copies.isEmpty()) {
      rent(Integer.parseInt(copies.getFirst()[0]), customer, store);
    }
    if (random.nextInt(REPORTS_ONE_IN) == 0) {
      read("SELECT * FROM sales_by_store");
      read("SELECT * FROM sales_by_film_category");
    }
    return true;
  }

  private void rent(int copy, int customer, int staff) throws SQLException {
    terminal.update(
        "UPDATE rental SET return_date = NOW() WHERE customer_id = ? AND return_date IS NULL",
        customer);
    terminal.update(
        "INSERT INTO rental (rental_date, inventory_id, customer_id, staff_id) VALUES (NOW(), ?, ?, ?)",
        copy,
        customer,
        staff);
    terminal.update(
        "INSERT INTO payment (customer_id, staff_id, rental_id, amount, payment_date)"
            + " VALUES (?, ?, CURRVAL('rental_rental_id_seq'), 2.99, NOW())",
        customer,
        staff);
  }

  private void read(String sql, Object... values) throws SQLException {
    var unused = terminal.rows(sql, values);
  }
}
