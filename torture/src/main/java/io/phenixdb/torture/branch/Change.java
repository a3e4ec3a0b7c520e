package io.phenixdb.torture.branch;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * One transaction on the table {@code item}. It also advances the table {@code clock}, so a
 * database tells how many changes it has.
 *
 * @param version written into the rows; no other change in any database has it
 */
record Change(Kind kind, int firstId, int lastId, int version) {
  /** Ids are below this one. A graph of this size is saved in a file. */
  static final int IDS = 3_000;

  enum Kind {
    REPLACE,
    UPDATE,
    DELETE,
    /** Empties the table first. */
    RELOAD,
    /** Replaces the column {@code extra} by one whose default is the version. */
    ALTER
  }

  /** The content of a database. */
  static final class Rows {
    final SortedMap<Integer, Integer> versions = new TreeMap<>();
    int extra;

    Rows(List<Change> history) {
      history.forEach(change -> change.applyTo(this));
    }
  }

  static Change random(Random random, int version) {
    int first = random.nextInt(IDS);
    int last = Math.min(IDS - 1, first + random.nextInt(random.nextInt(8) == 0 ? IDS : 20));
    int kind = random.nextInt(30);
    return kind == 0
        ? new Change(Kind.RELOAD, first / 10, IDS - 1, version)
        : new Change(kind < 3 ? Kind.ALTER : Kind.values()[kind % 3], first, last, version);
  }

  /** The vertex that the edge of a row leads to, if there is such a row. */
  static int parent(int id, int version) {
    return id + 1 + version % 3;
  }

  private void applyTo(Rows rows) {
    if (kind == Kind.RELOAD) {
      rows.versions.clear();
    }
    SortedMap<Integer, Integer> range = rows.versions.subMap(firstId, lastId + 1);
    switch (kind) {
      case REPLACE, RELOAD ->
          IntStream.rangeClosed(firstId, lastId).forEach(id -> range.put(id, version));
      case UPDATE -> range.replaceAll((_, _) -> version);
      case DELETE -> range.clear();
      case ALTER -> rows.extra = version;
    }
  }

  /** Commits it on a connection without auto-commit. */
  void commit(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements()) {
        statement.execute(sql);
      }
      statement.execute("UPDATE clock SET changes = changes + 1");
    }
    connection.commit();
  }

  private List<String> statements() {
    String range = " WHERE id BETWEEN " + firstId + " AND " + lastId;
    String values =
        "%1$s, 'word%1$s', CAST(ARRAY[SIN(id + %1$s), COS(id), SIN(3 * id), COS(7 * id)] AS VECTOR(4)), id + 1 + MOD(%1$s, 3)"
            .formatted(version);
    String columns = "version, words, embedding, parent";
    String insert =
        "INSERT INTO shop.item (id, %s) SELECT id, %s FROM generate_series(%s, %s) AS s (id)"
            .formatted(columns, values, firstId, lastId);
    return switch (kind) {
      case REPLACE -> List.of("DELETE FROM shop.item" + range, insert);
      case UPDATE -> List.of("UPDATE shop.item SET (" + columns + ") = (" + values + ")" + range);
      case DELETE -> List.of("DELETE FROM shop.item" + range);
      case RELOAD -> List.of("TRUNCATE TABLE shop.item", insert);
      case ALTER ->
          List.of(
              "ALTER TABLE shop.item DROP COLUMN extra",
              "ALTER TABLE shop.item ADD COLUMN extra INT DEFAULT " + version);
    };
  }
}
