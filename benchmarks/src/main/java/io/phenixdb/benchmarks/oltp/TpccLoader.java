package io.phenixdb.benchmarks.oltp;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Creates the nine tables of TPC-C and fills them. */
final class TpccLoader {
  private static final String ADDRESS =
      "#_street_1 VARCHAR(20), #_street_2 VARCHAR(20), #_city VARCHAR(20), #_state CHAR(2), #_zip CHAR(9)";

  private static final List<String> TABLES =
      List.of(
          "CREATE TABLE warehouse (w_id INTEGER PRIMARY KEY, w_name VARCHAR(10), %s, w_tax DECIMAL(4,4), w_ytd DECIMAL(12,2))"
              .formatted(ADDRESS.replace('#', 'w')),
          """
          CREATE TABLE district (d_w_id INTEGER NOT NULL, d_id INTEGER NOT NULL, d_name VARCHAR(10), %s,
            d_tax DECIMAL(4,4), d_ytd DECIMAL(12,2), d_next_o_id INTEGER, PRIMARY KEY (d_w_id, d_id))\
          """
              .formatted(ADDRESS.replace('#', 'd')),
          """
          CREATE TABLE customer (c_w_id INTEGER NOT NULL, c_d_id INTEGER NOT NULL, c_id INTEGER NOT NULL,
            c_first VARCHAR(16), c_middle CHAR(2), c_last VARCHAR(16), %s,
            c_phone CHAR(16), c_since TIMESTAMP, c_credit CHAR(2), c_credit_lim DECIMAL(12,2),
            c_discount DECIMAL(4,4), c_balance DECIMAL(12,2), c_ytd_payment DECIMAL(12,2),
            c_payment_cnt INTEGER, c_delivery_cnt INTEGER, c_data VARCHAR(500),
            PRIMARY KEY (c_w_id, c_d_id, c_id))\
          """
              .formatted(ADDRESS.replace('#', 'c')),
          """
          CREATE TABLE history (h_c_w_id INTEGER, h_c_d_id INTEGER, h_c_id INTEGER, h_w_id INTEGER,
            h_d_id INTEGER, h_date TIMESTAMP, h_amount DECIMAL(6,2), h_data VARCHAR(24))\
          """,
          """
          CREATE TABLE orders (o_w_id INTEGER NOT NULL, o_d_id INTEGER NOT NULL, o_id INTEGER NOT NULL,
            o_c_id INTEGER, o_entry_d TIMESTAMP, o_carrier_id INTEGER, o_ol_cnt INTEGER,
            o_all_local INTEGER, PRIMARY KEY (o_w_id, o_d_id, o_id))\
          """,
          """
          CREATE TABLE new_order (no_w_id INTEGER NOT NULL, no_d_id INTEGER NOT NULL,
            no_o_id INTEGER NOT NULL, PRIMARY KEY (no_w_id, no_d_id, no_o_id))\
          """,
          """
          CREATE TABLE order_line (ol_w_id INTEGER NOT NULL, ol_d_id INTEGER NOT NULL,
            ol_o_id INTEGER NOT NULL, ol_number INTEGER NOT NULL, ol_i_id INTEGER, ol_supply_w_id INTEGER,
            ol_delivery_d TIMESTAMP, ol_quantity INTEGER, ol_amount DECIMAL(6,2), ol_dist_info CHAR(24),
            PRIMARY KEY (ol_w_id, ol_d_id, ol_o_id, ol_number))\
          """,
          """
          CREATE TABLE item (i_id INTEGER PRIMARY KEY, i_im_id INTEGER, i_name VARCHAR(24),
            i_price DECIMAL(5,2), i_data VARCHAR(50))\
          """,
          """
          CREATE TABLE stock (s_w_id INTEGER NOT NULL, s_i_id INTEGER NOT NULL, s_quantity INTEGER, %s,
            s_ytd INTEGER, s_order_cnt INTEGER, s_remote_cnt INTEGER, s_data VARCHAR(50),
            PRIMARY KEY (s_w_id, s_i_id))\
          """
              .formatted(
                  IntStream.rangeClosed(1, TpccSize.DISTRICTS)
                      .mapToObj(district -> "s_dist_" + district + " CHAR(24)")
                      .collect(Collectors.joining(", "))));

  static final List<String> AFTER_LOADING =
      List.of(
          "CREATE INDEX customer_name ON customer (c_w_id, c_d_id, c_last, c_first)",
          "CREATE INDEX orders_customer ON orders (o_w_id, o_d_id, o_c_id, o_id)",
          "ANALYZE");

  static final String HISTORY =
      "INSERT INTO history VALUES (?, ?, ?, ?, ?, CURRENT_TIMESTAMP, ?, ?)";
  static final String NEW_ORDER = "INSERT INTO new_order VALUES (?, ?, ?)";
  static final String OPEN_ORDER =
      "INSERT INTO orders VALUES (?, ?, ?, ?, CURRENT_TIMESTAMP, NULL, ?, ?)";
  static final String OPEN_LINE = "INSERT INTO order_line VALUES (?, ?, ?, ?, ?, ?, NULL, ?, ?, ?)";

  private final Terminal terminal;
  private final TpccSize size;
  private final TpccRandom random;

  TpccLoader(Terminal terminal, TpccSize size) {
    this.terminal = terminal;
    this.size = size;
    this.random = new TpccRandom(-1, size);
  }

  void load() throws SQLException {
    terminal.define(TABLES);
    terminal.transaction(true, this::items);
    for (int w = 1; w <= size.warehouses(); w++) {
      int warehouse = w;
      terminal.transaction(true, () -> warehouse(warehouse));
      for (int d = 1; d <= TpccSize.DISTRICTS; d++) {
        int district = d;
        terminal.transaction(true, () -> district(warehouse, district));
      }
    }
    terminal.define(AFTER_LOADING);
  }

  private boolean items() throws SQLException {
    for (int item = 1; item <= size.items(); item++) {
      terminal.load(
          "INSERT INTO item VALUES (?, ?, ?, ?, ?)",
          item,
          random.number(1, 10_000),
          random.letters(14, 24),
          random.decimal(100, 10_000, 2),
          random.data());
    }
    return true;
  }

  /** Some values, an address, and more values. */
  private Object[] withAddress(List<Object> before, Object... after) {
    List<Object> row = new ArrayList<>(before);
    Collections.addAll(row, random.letters(10, 20), random.letters(10, 20), random.letters(10, 20));
    Collections.addAll(row, random.letters(2, 2), random.digits(4) + "11111");
    Collections.addAll(row, after);
    return row.toArray();
  }

  /** Each customer has paid 10 at first. */
  private BigDecimal paidBy(int customers) {
    return BigDecimal.valueOf(10L * customers);
  }

  private boolean warehouse(int w) throws SQLException {
    terminal.load(
        "INSERT INTO warehouse VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
        withAddress(
            List.of(w, random.letters(6, 10)),
            random.decimal(0, 2_000, 4),
            paidBy(TpccSize.DISTRICTS * size.customers())));
    String insert =
        "INSERT INTO stock VALUES (?, ?, ?, " + "?, ".repeat(TpccSize.DISTRICTS) + "0, 0, 0, ?)";
    for (int item = 1; item <= size.items(); item++) {
      List<Object> row = new ArrayList<>(List.of(w, item, random.number(10, 100)));
      Stream.generate(() -> random.letters(24, 24)).limit(TpccSize.DISTRICTS).forEach(row::add);
      row.add(random.data());
      terminal.load(insert, row.toArray());
    }
    return true;
  }

  private boolean district(int w, int d) throws SQLException {
    terminal.load(
        "INSERT INTO district VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
        withAddress(
            List.of(w, d, random.letters(6, 10)),
            random.decimal(0, 2_000, 4),
            paidBy(size.customers()),
            size.customers() + 1));
    List<Integer> buyers = random.permutation(size.customers());
    for (int id = 1; id <= size.customers(); id++) {
      terminal.load(
          "INSERT INTO customer VALUES (?, ?, ?, ?, 'OE', ?, ?, ?, ?, ?, ?, ?, CURRENT_TIMESTAMP, ?, 50000, ?, -10, 10, 1, 0, ?)",
          withAddress(
              List.of(w, d, id, random.letters(8, 16), random.lastNameOf(id)),
              random.digits(16),
              random.percent(10) ? "BC" : "GC",
              random.decimal(0, 5_000, 4),
              random.letters(300, 500)));
      terminal.load(HISTORY, w, d, id, w, d, paidBy(1), random.letters(12, 24));
      order(w, d, id, buyers.get(id - 1));
    }
    return true;
  }

  private void order(int w, int d, int id, int customer) throws SQLException {
    int lines = random.number(5, 15);
    boolean delivered = id < size.firstNewOrder();
    if (delivered) {
      terminal.load(
          "INSERT INTO orders VALUES (?, ?, ?, ?, CURRENT_TIMESTAMP, ?, ?, 1)",
          w,
          d,
          id,
          customer,
          random.number(1, 10),
          lines);
    } else {
      terminal.load(OPEN_ORDER, w, d, id, customer, lines, 1);
      terminal.load(NEW_ORDER, w, d, id);
    }
    for (int line = 1; line <= lines; line++) {
      terminal.load(
          delivered
              ? "INSERT INTO order_line VALUES (?, ?, ?, ?, ?, ?, CURRENT_TIMESTAMP, ?, ?, ?)"
              : OPEN_LINE,
          w,
          d,
          id,
          line,
          random.number(1, size.items()),
          w,
          5,
          delivered ? random.decimal(0, 0, 2) : random.decimal(1, 999_999, 2),
          random.letters(24, 24));
    }
  }
}
