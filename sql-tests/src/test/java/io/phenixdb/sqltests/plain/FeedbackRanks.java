package io.phenixdb.sqltests.plain;

import io.phenixdb.sqltests.generator.Draw;
import java.util.ArrayList;
import java.util.List;

/** Stated feedback and the terms that it adds to HYBRID_RANK, against sums over a plain table. */
final class FeedbackRanks implements Scenario {
  /** All have the length 4, so their cosines are exact in binary. */
  private static final List<String> VECTORS =
      List.of("4,0,0,0,0", "3,2,1,1,1", "2,2,2,2,0", "1,1,1,2,3", "0,0,0,0,4");

  private static final String COSINE =
      "(SELECT sum(a * b) / 16 FROM unnest(%s, '{%s}'::float8[]) v (a, b))";

  @Override
  public void run(Trial trial) {
    Draw draw = trial.draw();
    String columns = "CREATE TABLE note (id int PRIMARY KEY, tenant int, stars int, e ";
    trial.define(
        columns + "vector(5))" + draw.of("", " WITH (tenant_column = 'tenant')"),
        columns + "float8[])");
    trial.distribute("note", "id");
    trial.define(
        "CALL enable_feedback('note')",
        "CREATE TABLE note_feedback (id int REFERENCES note ON DELETE CASCADE ON UPDATE CASCADE,"
            + " amount float8, given_at timestamptz, question text, embedding float8[])");
    int count = draw.number(4, 12);
    for (int id = 1; id <= count; id++) {
      String row =
          "INSERT INTO note VALUES (%s, %s, %s, "
              .formatted(id, id % 2, draw.chance(20) ? "NULL" : draw.number(1, 5));
      String vector = draw.of(VECTORS);
      boolean embedded = draw.chance(80);
      trial.define(
          row + (embedded ? "'[" + vector + "]')" : "NULL)"),
          row + (embedded ? "'{" + vector + "}')" : "NULL)"));
    }
    for (int i = draw.number(0, 45); i > 0; i--) {
      reinforce(trial, draw.number(1, count), draw);
    }
    trial.change("DELETE FROM note WHERE id = " + draw.number(1, 20));
    trial.change("UPDATE note SET id = 99 WHERE id = " + draw.number(1, 20));
    if (draw.chance(50)) {
      trial.maintain();
    }
    for (int i = 0; i < 6; i++) {
      compare(trial, draw);
    }
  }

  private static void reinforce(Trial trial, int id, Draw draw) {
    String amount = draw.of("1", "1", "-1", "0.25", "3");
    String time = draw.of("'1999-01-01'", "'2024-06-01'", "'2999-01-01'");
    String plain = "INSERT INTO note_feedback VALUES (%s, %s, %s".formatted(id, amount, time);
    if (draw.chance(40)) {
      trial.define(
          "CALL reinforce_row('note', %s, %s, %s)".formatted(id, amount, time), plain + ")");
    } else {
      String vector = draw.of(VECTORS);
      String question = draw.of("p", "q", "q") + VECTORS.indexOf(vector);
      trial.define(
          "CALL reinforce_answer('note', %s, '%s', '[%s]', %s, %s)"
              .formatted(id, question, vector, amount, time),
          plain + ", '%s', '{%s}')".formatted(question, vector));
    }
  }

  private static void compare(Trial trial, Draw draw) {
    String vector = draw.of(VECTORS);
    String where = draw.of("TRUE", "tenant = 1", "id % 3 <> 1 AND 0 = tenant");
    String answers = draw.of("5", "5", "0", "1.5");
    String strength = draw.of("1", "1", "0", "4");
    List<String> arguments = new ArrayList<>(List.of("stars", "e <=> '[" + vector + "]'"));
    arguments.addAll(answers.equals("5") ? List.of() : List.of("ANSWERS => " + answers));
    arguments.addAll(strength.equals("1") ? List.of() : List.of("STRENGTH => " + strength));
    trial.compare(
        """
        SELECT id, round(hybrid_rank(%s)::numeric + 0.0000123, 4)::float8,
          round((hybrid_explanation() ->> 'strength')::numeric + 0.0000123, 4)::float8
        FROM note WHERE %s
        """
            .formatted(String.join(", ", arguments), where),
        """
        WITH kept AS (SELECT *, %s AS near FROM note WHERE %s),
        ranked (id, part) AS (
          SELECT id, 1::float8 / (6 + (SELECT count(*) FROM kept WHERE stars > k.stars)) FROM kept k WHERE stars > 0
          UNION ALL SELECT id, 1::float8 / (6 + (SELECT count(*) FROM kept WHERE near > k.near)) FROM kept k WHERE e IS NOT NULL),
        pairs AS (
          SELECT id, question, coalesce((SELECT (3 * sum(part)) ^ 2 FROM ranked WHERE id = f.id), 0) AS share
          FROM note_feedback f WHERE question IS NOT NULL AND id IN (SELECT id FROM kept)
          GROUP BY id, question HAVING sum(amount) > 0),
        asked AS (
          SELECT question, count(*)::float8 AS size FROM pairs
          GROUP BY question ORDER BY round(sum(share) * 1e9) DESC, question LIMIT 5),
        related AS (
          SELECT p.id, sum(other.share / size ^ 0.75) AS given
          FROM pairs p JOIN asked USING (question) JOIN pairs other USING (question)
          WHERE other.id <> p.id GROUP BY p.id),
        parts (id, part) AS (
          SELECT * FROM ranked
          UNION ALL SELECT id, %3$s::float8 / 6 * 0.4 * given / (0.3 + (SELECT max(given) FROM related)) FROM related
          UNION ALL SELECT id, %s::float8 / 6 * (2 * max(cosine) - 1) ^ 2 * greatest(-1, least(1, sum(amount)))
              / greatest(1, (SELECT count(*)::float8 / 5 FROM pairs WHERE question = f.question))
            FROM (SELECT *, %s AS cosine FROM note_feedback) f
            WHERE cosine > 0.5 AND id IN (SELECT id FROM kept) GROUP BY id, question),
        used AS (
          SELECT id, sum(amount / sqrt(1 + greatest(0, extract(epoch FROM now() - given_at)) / 86400)) AS uses
          FROM note_feedback WHERE question IS NULL GROUP BY id)
        SELECT id, round(greatest(total + strength, 1.0 / 105)::numeric + 0.0000123, 4)::float8,
          round(strength::numeric + 0.0000123, 4)::float8
        FROM (SELECT id, sum(part) AS total FROM parts GROUP BY id HAVING max(part) > 0) s LEFT JOIN used USING (id),
          LATERAL (SELECT coalesce(%s::float8 / 6 * uses / (1 + abs(uses)), 0)) t (strength)
        """
            .formatted(
                COSINE.formatted("e", vector),
                where,
                answers,
                COSINE.formatted("embedding", vector),
                strength),
        Answer::sorted);
  }
}
