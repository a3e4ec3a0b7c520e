package io.phenixdb.sqltests.plain;

import io.phenixdb.sqltests.generator.Draw;
import java.util.function.Supplier;

/**
 * The stated use of learned edges, against a column of counts. Edges and vertices come, go and
 * change their keys in between, also in transactions that are rolled back.
 */
final class LearnedEdges implements Scenario {
  private static final int NOTES = 5;

  @Override
  public void run(Trial trial) {
    Draw draw = trial.draw();
    String type = draw.of("integer", "bigint", "text");
    trial.define("CREATE TABLE note (id %s PRIMARY KEY)".formatted(type));
    String link =
        "CREATE TABLE link (a %1$s %2$s, b %1$s %2$s, label int, PRIMARY KEY (a, b)"
            .formatted(type, "REFERENCES note ON DELETE CASCADE ON UPDATE CASCADE");
    trial.define(link + ")", link + ", uses float8 DEFAULT 0)");
    trial.distribute("note", "id");
    trial.distribute("link", draw.of("a", "b"));
    trial.command(
        "CREATE PROPERTY GRAPH memory VERTEX TABLES (note) EDGE TABLES (link SOURCE KEY (a) REFERENCES note DESTINATION KEY (b) REFERENCES note WITH (%s LEARNED))"
            .formatted(draw.of("PROBABILITY", "SHORTCUTS")));
    Supplier<String> key = () -> "'%s'::%s".formatted(draw.number(1, NOTES), type);
    for (int i = 0; i < 12; i++) {
      link(trial, key.get(), key.get());
    }
    for (int round = 0; round < 8; round++) {
      String end = draw.of("", "", "COMMIT", "ROLLBACK");
      if (!end.isEmpty()) {
        trial.define("BEGIN");
      }
      for (int i = draw.number(1, 8); i > 0; i--) {
        change(trial, key.get(), key.get());
      }
      compare(trial, key.get());
      if (!end.isEmpty()) {
        trial.define(end);
      } else if (draw.chance(40)) {
        trial.maintain();
      }
      compare(trial, key.get());
    }
  }

  private static void link(Trial trial, String from, String to) {
    trial.change("INSERT INTO note VALUES (%s), (%s) ON CONFLICT DO NOTHING".formatted(from, to));
    trial.change(
        "INSERT INTO link (a, b) VALUES (%s, %s) ON CONFLICT DO NOTHING".formatted(from, to));
  }

  private static void change(Trial trial, String from, String to) {
    String edge = " WHERE a = %s AND b = %s".formatted(from, to);
    String isFree = "NOT EXISTS (SELECT FROM %s AS other WHERE %s)";
    switch (trial.draw().number(0, 15)) {
      case 0, 1 -> link(trial, from, to);
      case 2 -> trial.change("DELETE FROM link" + edge);
      case 3 -> trial.change("DELETE FROM note WHERE id = " + from);
      case 4 -> trial.change("UPDATE link SET label = 1 WHERE a = " + from);
      case 5 ->
          trial.change(
              "UPDATE link SET a = b, b = a%s AND %s"
                  .formatted(edge, isFree.formatted("link", "a = " + to + " AND b = " + from)));
      case 6 ->
          trial.change(
              "UPDATE note SET id = %s WHERE id = %s AND %s"
                  .formatted(to, from, isFree.formatted("note", "id = " + to)));
      case 7 ->
          trial.define(
              "CALL forget_edges('memory', %s)".formatted(from),
              "UPDATE link SET uses = 0 WHERE a = " + from);
      default -> {
        String amount = trial.draw().of("1", "1", "4", "0.25", "-1", "-2.5");
        trial.define(
            "CALL reinforce_edge('memory', %s, %s, %s)".formatted(from, to, amount),
            "UPDATE link SET uses = uses + " + amount + edge);
      }
    }
  }

  /** The rounding hides the decay of a few seconds. */
  private static void compare(Trial trial, String key) {
    String shown =
        "SELECT a, b, round(uses::numeric + 0.00123, 2)::float8, round(p::numeric + 0.000123, 3)::float8";
    String where = trial.draw().of("TRUE", "TRUE", "a = " + key, "b = " + key, "uses > 0.1");
    trial.compare(
        """
        %s FROM GRAPH_TABLE (memory MATCH %s
          COLUMNS (x.id AS a, y.id AS b, EDGE_USES(e) AS uses, EDGE_PROBABILITY(e) AS p)) WHERE %s
        """
            .formatted(shown, trial.draw().of("(x)-[e]->(y)", "(y)<-[e]-(x)"), where),
        """
        %s FROM (SELECT a, b, uses, weight / sum(weight) OVER (PARTITION BY a) AS p
          FROM link, LATERAL (SELECT CASE WHEN uses < 0 THEN 0.5 / (1 - uses) ELSE uses + 0.5 END) w (weight)) l
        WHERE %s
        """
            .formatted(shown, where));
  }
}
