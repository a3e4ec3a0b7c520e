package io.phenixdb.benchmarks.oltp;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The five transactions of TPC-C in their mix, without keying and think times. A row is updated
 * before it is read, which locks it in every system.
 */
final class TpccClient {
  private static final String CUSTOMER = " WHERE c_w_id = ? AND c_d_id = ? AND c_id = ?";
  private static final String DISTRICT = " WHERE d_w_id = ? AND d_id = ?";
  private static final String ORDER = " WHERE o_w_id = ? AND o_d_id = ? AND o_id = ?";
  private static final String LINES = " WHERE ol_w_id = ? AND ol_d_id = ? AND ol_o_id = ?";

  private final Terminal terminal;
  private final TpccSize size;
  private final TpccRandom random;
  private final int home;

  private record Line(int item, int warehouse, int quantity) {}

  TpccClient(Terminal terminal, TpccSize size, int number) {
    this.terminal = terminal;
    this.size = size;
    this.random = new TpccRandom(number, size);
    this.home = number % size.warehouses() + 1;
  }

  /** Runs one transaction. */
  void next() throws SQLException {
    int choice = random.number(1, 100);
    if (choice <= 45) {
      terminal.transaction(true, this::newOrder);
    } else if (choice <= 88) {
      terminal.transaction(true, this::payment);
    } else if (choice <= 92) {
      terminal.transaction(false, this::orderStatus);
    } else if (choice <= 96) {
      terminal.transaction(true, this::delivery);
    } else {
      terminal.transaction(false, this::stockLevel);
    }
  }

  private boolean newOrder() throws SQLException {
    int district = random.district();
    int customer = random.customer();
    List<Line> lines = lines();
    var unused =
        terminal.row(
            "SELECT c_discount, c_last, c_credit, w_tax FROM customer JOIN warehouse ON w_id = c_w_id"
                + CUSTOMER,
            home,
            district,
            customer);
    terminal.update("UPDATE district SET d_next_o_id = d_next_o_id + 1" + DISTRICT, home, district);
    int order =
        Integer.parseInt(
                terminal
                    .row("SELECT d_next_o_id, d_tax FROM district" + DISTRICT, home, district)[0])
            - 1;
    int allLocal = lines.stream().allMatch(line -> line.warehouse == home) ? 1 : 0;
    terminal.update(TpccLoader.OPEN_ORDER, home, district, order, customer, lines.size(), allLocal);
    terminal.update(TpccLoader.NEW_ORDER, home, district, order);
    for (int i = 0; i < lines.size(); i++) {
      Line line = lines.get(i);
      List<String[]> item =
          terminal.rows("SELECT i_price, i_name, i_data FROM item WHERE i_id = ?", line.item);
      if (item.isEmpty()) {
        return false;
      }
      BigDecimal amount = money(item.getFirst()[0]).multiply(BigDecimal.valueOf(line.quantity));
      terminal.update(
          TpccLoader.OPEN_LINE,
          home,
          district,
          order,
          i + 1,
          line.item,
          line.warehouse,
          line.quantity,
          amount,
          takeStock(line, district));
    }
    return true;
  }

  /** The lines of an order, sorted against deadlocks. One order in a hundred ends in a bad item. */
  private List<Line> lines() {
    List<Line> lines = new ArrayList<>();
    for (int left = random.number(5, 15); left > 0; left--) {
      int item = left == 1 && random.percent(1) ? size.items() + 1 : random.item();
      lines.add(
          new Line(
              item, random.percent(1) ? random.otherWarehouse(home) : home, random.number(1, 10)));
    }
    lines.sort(Comparator.comparingInt(Line::item).thenComparingInt(Line::warehouse));
    return lines;
  }

  /** Takes the items of a line from the stock, and returns its information for a district. */
  private String takeStock(Line line, int district) throws SQLException {
    terminal.update(
        """
        UPDATE stock SET s_quantity = s_quantity - ? + CASE WHEN s_quantity >= ? THEN 0 ELSE 91 END,
          s_ytd = s_ytd + ?, s_order_cnt = s_order_cnt + 1, s_remote_cnt = s_remote_cnt + ?
        WHERE s_w_id = ? AND s_i_id = ?\
        """,
        line.quantity,
        line.quantity + 10,
        line.quantity,
        line.warehouse == home ? 0 : 1,
        line.warehouse,
        line.item);
    return terminal
        .row(
            "SELECT s_dist_"
                + district
                + ", s_quantity, s_data FROM stock WHERE s_w_id = ? AND s_i_id = ?",
            line.warehouse,
            line.item)[0];
  }

  private boolean payment() throws SQLException {
    int district = random.district();
    BigDecimal amount = random.decimal(100, 500_000, 2);
    terminal.update("UPDATE warehouse SET w_ytd = w_ytd + ? WHERE w_id = ?", amount, home);
    String[] warehouse =
        terminal.row(
            "SELECT w_name, w_street_1, w_street_2, w_city, w_state, w_zip FROM warehouse WHERE w_id = ?",
            home);
    terminal.update("UPDATE district SET d_ytd = d_ytd + ?" + DISTRICT, amount, home, district);
    String[] place =
        terminal.row(
            "SELECT d_name, d_street_1, d_street_2, d_city, d_state, d_zip FROM district"
                + DISTRICT,
            home,
            district);
    boolean local = random.percent(85);
    int w = local ? home : random.otherWarehouse(home);
    int d = local ? district : random.district();
    int id = customer(w, d);
    terminal.update(
        "UPDATE customer SET c_balance = c_balance - ?, c_ytd_payment = c_ytd_payment + ?, c_payment_cnt = c_payment_cnt + 1"
            + CUSTOMER,
        amount,
        amount,
        w,
        d,
        id);
    String[] customer =
        terminal.row(
            "SELECT c_credit, c_first, c_middle, c_last, c_street_1, c_street_2, c_city, c_state, c_zip, c_phone, c_since, c_credit_lim, c_discount, c_balance FROM customer"
                + CUSTOMER,
            w,
            d,
            id);
    if (customer[0].equals("BC")) {
      String data =
          "%s %s %s %s %s %s|%s"
              .formatted(
                  id,
                  d,
                  w,
                  district,
                  home,
                  amount,
                  terminal.row("SELECT c_data FROM customer" + CUSTOMER, w, d, id)[0]);
      terminal.update(
          "UPDATE customer SET c_data = ?" + CUSTOMER,
          data.substring(0, Math.min(500, data.length())),
          w,
          d,
          id);
    }
    terminal.update(
        TpccLoader.HISTORY, w, d, id, home, district, amount, warehouse[0] + "    " + place[0]);
    return true;
  }

  /** A customer by id, or more often the middle one of those with a last name. */
  private int customer(int warehouse, int district) throws SQLException {
    if (!random.percent(60)) {
      return random.customer();
    }
    List<String[]> named =
        terminal.rows(
            "SELECT c_id FROM customer WHERE c_w_id = ? AND c_d_id = ? AND c_last = ? ORDER BY c_first",
            warehouse,
            district,
            random.searchedLastName());
    return Integer.parseInt(named.get((named.size() - 1) / 2)[0]);
  }

  private boolean orderStatus() throws SQLException {
    int district = random.district();
    int customer = customer(home, district);
    var unused =
        terminal.row(
            "SELECT c_balance, c_first, c_middle, c_last FROM customer" + CUSTOMER,
            home,
            district,
            customer);
    String[] order =
        terminal.row(
            "SELECT o_id, o_ol_cnt, o_entry_d, o_carrier_id FROM orders WHERE o_w_id = ? AND o_d_id = ? AND o_c_id = ? ORDER BY o_id DESC LIMIT 1",
            home,
            district,
            customer);
    List<String[]> lines =
        terminal.rows(
            "SELECT ol_i_id, ol_supply_w_id, ol_quantity, ol_amount, ol_delivery_d FROM order_line"
                + LINES,
            home,
            district,
            Integer.parseInt(order[0]));
    if (lines.size() != Integer.parseInt(order[1])) {
      throw new IllegalStateException("order " + order[0] + " has " + lines.size() + " lines");
    }
    return true;
  }

  private boolean delivery() throws SQLException {
    int carrier = random.number(1, 10);
    for (int district = 1; district <= TpccSize.DISTRICTS; district++) {
      int order = takeOldestOrder(district);
      if (order > 0) {
        int customer =
            Integer.parseInt(
                terminal.row("SELECT o_c_id FROM orders" + ORDER, home, district, order)[0]);
        terminal.update(
            "UPDATE orders SET o_carrier_id = ?" + ORDER, carrier, home, district, order);
        terminal.update(
            "UPDATE order_line SET ol_delivery_d = CURRENT_TIMESTAMP" + LINES,
            home,
            district,
            order);
        BigDecimal total =
            money(
                terminal
                    .row("SELECT SUM(ol_amount) FROM order_line" + LINES, home, district, order)[
                    0]);
        terminal.update(
            "UPDATE customer SET c_balance = c_balance + ?, c_delivery_cnt = c_delivery_cnt + 1"
                + CUSTOMER,
            total,
            home,
            district,
            customer);
      }
    }
    return true;
  }

  /** Removes the oldest new order that no other delivery takes first; 0 when there is none. */
  private int takeOldestOrder(int district) throws SQLException {
    while (true) {
      List<String[]> oldest =
          terminal.rows(
              "SELECT no_o_id FROM new_order WHERE no_w_id = ? AND no_d_id = ? ORDER BY no_o_id LIMIT 1",
              home,
              district);
      int order = oldest.isEmpty() ? 0 : Integer.parseInt(oldest.getFirst()[0]);
      if (order == 0
          || terminal.update(
                  "DELETE FROM new_order WHERE no_w_id = ? AND no_d_id = ? AND no_o_id = ?",
                  home,
                  district,
                  order)
              == 1) {
        return order;
      }
    }
  }

  private boolean stockLevel() throws SQLException {
    int district = random.district();
    int next =
        Integer.parseInt(
            terminal.row("SELECT d_next_o_id FROM district" + DISTRICT, home, district)[0]);
    var unused =
        terminal.row(
            """
            SELECT COUNT(DISTINCT s_i_id) FROM order_line JOIN stock ON s_i_id = ol_i_id
            WHERE ol_w_id = ? AND ol_d_id = ? AND ol_o_id >= ? AND ol_o_id < ? AND s_w_id = ? AND s_quantity < ?\
            """,
            home,
            district,
            next - 20,
            next,
            home,
            random.number(10, 20));
    return true;
  }

  /** SQLite keeps decimals as floating-point numbers. */
  private static BigDecimal money(String text) {
    return new BigDecimal(text).setScale(2, RoundingMode.HALF_EVEN);
  }
}
