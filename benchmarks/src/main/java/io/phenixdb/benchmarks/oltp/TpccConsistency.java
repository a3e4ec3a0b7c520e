package io.phenixdb.benchmarks.oltp;

import java.sql.SQLException;
import java.util.List;

/**
 * The consistency conditions of TPC-C, each as a query for the rows that violate it. Amounts are
 * compared to the cent, because SQLite keeps them as floating-point numbers.
 */
final class TpccConsistency {
  /** The amounts of the delivered order lines, negated, by customer. */
  private static final String DELIVERED =
      """
      SELECT o_w_id, o_d_id, o_c_id, -ol_amount FROM orders
      JOIN order_line ON ol_w_id = o_w_id AND ol_d_id = o_d_id AND ol_o_id = o_id
      WHERE ol_delivery_d IS NOT NULL\
      """;

  private TpccConsistency() {}

  private static List<String> conditions(TpccSize size) {
    return List.of(
        "FROM warehouse WHERE ABS(w_ytd - (SELECT SUM(d_ytd) FROM district WHERE d_w_id = w_id)) > 0.005",
        """
        FROM district
        WHERE d_next_o_id - 1 <> (SELECT MAX(o_id) FROM orders WHERE o_w_id = d_w_id AND o_d_id = d_id)
          OR d_next_o_id - 1 <> (SELECT MAX(no_o_id) FROM new_order WHERE no_w_id = d_w_id AND no_d_id = d_id)\
        """,
        """
        FROM (SELECT no_w_id FROM new_order GROUP BY no_w_id, no_d_id
          HAVING MAX(no_o_id) - MIN(no_o_id) + 1 <> COUNT(*)) gaps\
        """,
        """
        FROM district
        WHERE (SELECT SUM(o_ol_cnt) FROM orders WHERE o_w_id = d_w_id AND o_d_id = d_id)
          <> (SELECT COUNT(*) FROM order_line WHERE ol_w_id = d_w_id AND ol_d_id = d_id)\
        """,
        """
        FROM orders LEFT JOIN new_order ON no_w_id = o_w_id AND no_d_id = o_d_id AND no_o_id = o_id
        WHERE (o_carrier_id IS NULL) = (no_o_id IS NULL)\
        """,
        """
        FROM orders WHERE o_ol_cnt <> (SELECT COUNT(*) FROM order_line
          WHERE ol_w_id = o_w_id AND ol_d_id = o_d_id AND ol_o_id = o_id)\
        """,
        """
        FROM orders JOIN order_line ON ol_w_id = o_w_id AND ol_d_id = o_d_id AND ol_o_id = o_id
        WHERE (o_carrier_id IS NULL) <> (ol_delivery_d IS NULL)\
        """,
        "FROM warehouse WHERE ABS(w_ytd - (SELECT SUM(h_amount) FROM history WHERE h_w_id = w_id)) > 0.005",
        """
        FROM district
        WHERE ABS(d_ytd - (SELECT SUM(h_amount) FROM history WHERE h_w_id = d_w_id AND h_d_id = d_id)) > 0.005\
        """,
        // Conditions 10 and 12 differ in where they take the payments from.
        """
        FROM (SELECT w FROM (
            SELECT c_w_id w, c_d_id d, c_id c, c_balance amount FROM customer
            UNION ALL SELECT h_c_w_id, h_c_d_id, h_c_id, h_amount FROM history
            UNION ALL %s) entries
          GROUP BY w, d, c HAVING ABS(SUM(amount)) > 0.005) unbalanced\
        """
            .formatted(DELIVERED),
        """
        FROM district
        WHERE (SELECT COUNT(*) FROM orders WHERE o_w_id = d_w_id AND o_d_id = d_id)
          - (SELECT COUNT(*) FROM new_order WHERE no_w_id = d_w_id AND no_d_id = d_id)
          - (SELECT SUM(c_delivery_cnt) FROM customer WHERE c_w_id = d_w_id AND c_d_id = d_id) <> %s\
        """
            .formatted(size.firstNewOrder() - 1),
        """
        FROM (SELECT w FROM (
            SELECT c_w_id w, c_d_id d, c_id c, c_balance + c_ytd_payment amount FROM customer
            UNION ALL %s) entries
          GROUP BY w, d, c HAVING ABS(SUM(amount)) > 0.005) unbalanced\
        """
            .formatted(DELIVERED));
  }

  /**
   * Checks all twelve conditions. Condition 11 counts the deliveries since the load.
   *
   * @throws IllegalStateException when one does not hold
   */
  static void check(Terminal terminal, TpccSize size) throws SQLException {
    List<String> conditions = conditions(size);
    terminal.transaction(
        false,
        () -> {
          for (int i = 0; i < conditions.size(); i++) {
            String violations = terminal.row("SELECT COUNT(*) " + conditions.get(i))[0];
            if (!violations.equals("0")) {
              throw new IllegalStateException(
                  violations + " rows violate condition " + (i + 1) + " of TPC-C");
            }
          }
          return true;
        });
  }
}
