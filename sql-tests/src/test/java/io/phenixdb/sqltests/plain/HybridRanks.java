package io.phenixdb.sqltests.plain;

import io.phenixdb.sqltests.generator.Draw;
import io.phenixdb.sqltests.plain.Constant.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** HYBRID_RANK, against places that are counted by subqueries. */
final class HybridRanks implements Scenario {
  /**
   * A ranking.
   *
   * @param plain a value that is larger for a better row
   * @param unique whether no rows tie, so that the number of candidates decides which they are
   */
  private record Ranking(String own, String plain, boolean unique) {}

  @Override
  public void run(Trial trial) {
    Draw draw = trial.draw();
    String columns = "CREATE TABLE note (id int PRIMARY KEY, x int, y int, stars int, seen int";
    trial.define(columns + ", e vector(2))", columns + ", e text)");
    trial.distribute("note", "id");
    trial.define("CREATE TABLE tag (note int, name text)");
    int count = draw.number(4, 40);
    List<Integer> seen = draw.shuffled(IntStream.rangeClosed(1, count).boxed().toList());
    List<String> rows = new ArrayList<>();
    for (int id = 1; id <= count; id++) {
      int x = draw.number(0, 6);
      int y = draw.number(0, 6);
      boolean embedded = draw.chance(90);
      rows.add(
          "(%s, %s, %s, %s, %s, %s)"
              .formatted(
                  id,
                  embedded ? x : "NULL",
                  y,
                  draw.chance(15) ? "NULL" : draw.number(1, 5),
                  seen.get(id - 1),
                  embedded ? "'[%s,%s]'".formatted(x, y) : "NULL"));
    }
    trial.change("INSERT INTO note VALUES " + String.join(", ", rows));
    trial.change(
        "INSERT INTO tag SELECT id, name FROM note, (VALUES (2, 'a'), (3, 'b')) t (n, name) WHERE id % n = 0");
    trial.define("CREATE VIEW shown AS SELECT * FROM note WHERE id <> 2");
    if (draw.chance(50)) {
      trial.maintain();
    }
    for (int i = 0; i < 8; i++) {
      compare(trial, draw);
    }
  }

  /** There are at most two rankings, so that the order of a floating-point sum cannot matter. */
  private static void compare(Trial trial, Draw draw) {
    int x = draw.number(0, 6);
    String point = new Constant("vector(2)", "[" + x + ",3]").any(draw, Place.STATEMENT);
    List<Ranking> rankings =
        draw.some(
            List.of(
                new Ranking("e <-> " + point, "-((x - %s) ^ 2 + (y - 3) ^ 2)".formatted(x), false),
                new Ranking("stars", "stars", false),
                new Ranking("n.seen", "seen", true),
                new Ranking("nullif(-n.id, -3)", "nullif(-id, -3)", true)),
            1,
            2);
    List<String> arguments = new ArrayList<>(rankings.stream().map(Ranking::own).toList());
    List<String> weights = rankings.stream().map(_ -> "1").toList();
    if (draw.chance(50)) {
      weights = rankings.stream().map(_ -> draw.of("0.3", "1", "2.5")).toList();
      arguments.add("WEIGHTS => ARRAY" + weights);
    }
    int k = draw.of(List.of(5, 5, 0, 60));
    if (k != 5) {
      arguments.add("K => " + k);
    }
    int candidates = rankings.stream().allMatch(Ranking::unique) ? draw.number(1, 12) : 100;
    if (candidates < 100) {
      arguments.add("CANDIDATES => " + candidates);
    }
    String rows =
        draw.of("note n", "note n", "shown n", "note n JOIN tag ON tag.note = n.id")
            + draw.of("", " WHERE y > 1", " WHERE n.id % 3 <> 1");
    List<String> parts = new ArrayList<>();
    for (int i = 0; i < rankings.size(); i++) {
      parts.add(
          """
          SELECT id, %1$s::float8 / (%2$s + place) FROM (SELECT id, %3$s AS own FROM ranked) r,
            LATERAL (SELECT count(*) + 1 FROM ranked WHERE %3$s > own) better (place)
          WHERE own IS NOT NULL AND place <= %4$s
          """
              .formatted(weights.get(i), k, rankings.get(i).plain(), candidates));
    }
    boolean sorted = draw.chance(70);
    String page =
        sorted ? " ORDER BY score DESC, n.id" + draw.of("", " LIMIT 5", " LIMIT 4 OFFSET 2") : "";
    trial.compare(
        "SELECT n.id, hybrid_rank(%s) AS score FROM %s%s"
            .formatted(String.join(", ", arguments), rows, page),
        """
        WITH kept AS (SELECT n.* FROM %s), ranked AS (SELECT DISTINCT * FROM kept), parts (id, part) AS (%s)
        SELECT id, score FROM kept n JOIN (SELECT id, sum(part) AS score FROM parts GROUP BY id) s USING (id)%s
        """
            .formatted(rows, String.join("UNION ALL ", parts), page),
        sorted ? UnaryOperator.identity() : Answer::sorted);
  }
}
