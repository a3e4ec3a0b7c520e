package io.phenixdb.sqltests.plain;

import io.phenixdb.sqltests.generator.Draw;
import io.phenixdb.sqltests.plain.Constant.Place;
import java.util.function.Supplier;

/** ENTANGLE, TRAVERSE and OBSERVE, against an INSERT, a recursive query and joins. */
final class Entities implements Scenario {
  private static final int NOTES = 9;

  @Override
  public void run(Trial trial) {
    Draw draw = trial.draw();
    String type = draw.of("integer", "bigint", "text");
    trial.define("CREATE TABLE topic (id %s PRIMARY KEY, name text)".formatted(type));
    trial.define(
        """
        CREATE TABLE note (id %1$s PRIMARY KEY, topic %1$s CONSTRAINT about REFERENCES topic,
          parent %1$s CONSTRAINT reply REFERENCES note ON DELETE SET NULL)
        """
            .formatted(type));
    trial.define("CREATE TABLE link (a %1$s, b %1$s, PRIMARY KEY (a, b))".formatted(type));
    trial.command(
        "CREATE PROPERTY GRAPH memory VERTEX TABLES (note) EDGE TABLES (link SOURCE KEY (a) REFERENCES note DESTINATION KEY (b) REFERENCES note)");
    trial.change("INSERT INTO topic VALUES ('1', 'food'), ('2', NULL), ('3', 'a \"b\"')");
    for (int id = 1; id <= NOTES; id++) {
      trial.change(
          "INSERT INTO note VALUES ('%s', %s, '%s')"
              .formatted(id, draw.of("'1'", "'2'", "NULL"), draw.number(1, id)));
    }
    Supplier<Constant> key = () -> new Constant(type, Integer.toString(draw.number(1, NOTES + 1)));
    for (int i = 0; i < 40; i++) {
      switch (i < 10 ? 0 : draw.number(0, 11)) {
        case 0, 1, 2, 3 -> entangle(trial, key.get(), key.get());
        case 4, 5, 6 -> traverse(trial, key.get());
        case 7, 8, 9 -> observe(trial, key.get());
        case 10 ->
            trial.change(
                draw.of("DELETE FROM note WHERE id = ", "DELETE FROM link WHERE a = ")
                    + key.get().plain());
        default -> trial.maintain();
      }
    }
  }

  private static String spelled(Trial trial, Constant key) {
    return key.type().equals("text")
        ? key.typed(trial.draw(), Place.STATEMENT)
        : key.any(trial.draw(), Place.STATEMENT);
  }

  private static void entangle(Trial trial, Constant from, Constant to) {
    trial.change(
        "ENTANGLE memory KEY %s WITH %s%s"
            .formatted(
                spelled(trial, from), spelled(trial, to), trial.draw().of("", " USING link")),
        "INSERT INTO link SELECT a.id, b.id FROM note a, note b WHERE a.id = %s AND b.id = %s ON CONFLICT DO NOTHING"
            .formatted(from.plain(), to.plain()));
  }

  /** Which of several shortest paths is shown is left open. */
  private static void traverse(Trial trial, Constant start) {
    int depth = trial.draw().number(1, 4);
    trial.compare(
        "TRAVERSE memory FROM %s DEPTH %s".formatted(spelled(trial, start), depth),
        """
        WITH RECURSIVE reached (id, hops) AS (
          SELECT id, 0 FROM note WHERE id = %1$s
          UNION SELECT b, hops + 1 FROM reached JOIN link ON a = reached.id JOIN note ON note.id = b WHERE hops < %2$s)
        SELECT id, min(hops), NULL::float8 FROM reached WHERE id <> %1$s GROUP BY id
        """
            .formatted(start.plain(), depth),
        answer -> answer.firstColumns(3).sorted());
  }

  private static void observe(Trial trial, Constant key) {
    trial.compare(
        "OBSERVE note KEY " + spelled(trial, key),
        """
        WITH own AS (SELECT * FROM note WHERE id = %s)
        SELECT NULL, 'self', 'note', NULL::float8, to_jsonb(own)::json FROM own
        UNION ALL SELECT 'about', 'out', 'topic', NULL, to_jsonb(t)::json FROM own JOIN topic t ON t.id = own.topic
        UNION ALL SELECT 'reply', 'out', 'note', NULL, to_jsonb(n)::json FROM own JOIN note n ON n.id = own.parent
        UNION ALL SELECT 'reply', 'in', 'note', NULL, to_jsonb(n)::json FROM own JOIN note n ON n.parent = own.id
        UNION ALL SELECT 'memory.link', 'out', 'note', NULL, to_jsonb(n)::json FROM own, link, note n WHERE (a, b) = (own.id, n.id)
        UNION ALL SELECT 'memory.link', 'in', 'note', NULL, to_jsonb(n)::json FROM own, link, note n WHERE (b, a) = (own.id, n.id)
        """
            .formatted(key.plain()));
  }
}
