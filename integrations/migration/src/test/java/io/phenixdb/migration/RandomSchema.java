package io.phenixdb.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A random schema in a source's dialect, with random settings, writes and DDL for it. */
final class RandomSchema {
  private static final String TEXTS =
      "'' | 'a' | 'A' | 'a ' | 'it''s' | 'x,,y' | '\\N' | 'a\tb\nc' | 'é²'";
  private static final String BYTES = "X'' | X'00' | X'ff5c00' | X'2c27'";
  private static final String TIMES =
      "'2001-02-03 04:05:06' | '2024-03-31 02:30:00.25' | '1999-12-31 23:59:58.999999'";

  /** Each type is followed by its values. */
  private static final List<String> COMMON =
      List.of(
          "BIGINT | 0 | -9223372036854775807 | 42",
          "DOUBLE PRECISION | 0.1 | 1e23 | -2.5e-7 | 3",
          "VARCHAR(20) | " + TEXTS,
          "DATE | '1000-01-01' | '2024-02-29'");

  private static final List<String> POSTGRES =
      List.of(
          "numeric | 1.0 | 1.00 | 'NaN' | -1e-20",
          "numeric(30, 4) | -50 | 200.5",
          "real | 0.1 | 'Infinity'",
          "timestamptz | 'infinity' | " + TIMES,
          "timestamp(0) | " + TIMES,
          "interval | '1 mon' | '-1 day +25:00:01'",
          "bytea | '\\x' | '\\x00ff'",
          "boolean | true | false",
          "char(3) | 'a' | ''",
          "text[] | '{}' | '{\"a b\",NULL}'",
          "jsonb | '{\"b\": 1.50, \"a\": [null]}' | '0.0005'",
          "json | '{\"b\":1,  \"b\":2}'",
          "uuid | 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11'",
          "mood | 'sad' | 'a b'",
          "point | '(1,2)'",
          "text | repeat(md5('x'), 9000) | " + TEXTS);

  private static final List<String> MYSQL =
      List.of(
          "TINYINT UNSIGNED | 0 | 255",
          "MEDIUMINT | -8388608 | 7",
          "BIGINT UNSIGNED | 18446744073709551615 | 1",
          "DECIMAL(30, 4) | -50 | 200.5",
          "DOUBLE(10, 2) | 1.14 | -0.07",
          "FLOAT | 0.1 | 1e10",
          "DATETIME | " + TIMES,
          "DATETIME(6) | " + TIMES,
          "TIMESTAMP(2) NULL | " + TIMES,
          "TIME(3) | '00:00:00' | '23:10:50.12'",
          "VARBINARY(9) DEFAULT 'none' | " + BYTES,
          "BLOB | " + BYTES,
          "CHAR(4) | 'a' | '😀'",
          "JSON | '{\"rate\": 0.0005}' | '[1, 2.0, \"é\", null]'",
          "ENUM('👍', '👎', 'a') COLLATE utf8mb4_bin | '👍' | '👎' | 'a'",
          "SET('x', '🙂') | '' | 'x,🙂'",
          "TEXT CHARACTER SET latin1 | '€' | " + TEXTS,
          "TEXT CHARACTER SET utf16 | '😀' | " + TEXTS,
          "TEXT CHARACTER SET cp866 | 'm²' | 'Ж'",
          "TEXT CHARACTER SET sjis | '表―' | 'ｱ~'",
          "TEXT CHARACTER SET ujis | '丂―' | 'ｱ'",
          "TEXT CHARACTER SET gbk | '中⊕'",
          "TEXT CHARACTER SET greek | 'ʽΩ'",
          "TEXT CHARACTER SET hebrew | '‾א'",
          "TEXT CHARACTER SET koi8u | '•ї'");

  private static final List<String> EMBEDDED =
      List.of(
          "BLOB | " + BYTES,
          "TIMESTAMP | " + TIMES,
          "TIME | '00:00:00' | '23:10:50.12'",
          "TEXT | '😀' | " + TEXTS);

  private final SourceKind kind;
  private final boolean textKeys;
  private final List<List<String>> columns = new ArrayList<>();
  private final List<String> creation = new ArrayList<>();

  RandomSchema(SourceKind kind, Random random) {
    this.kind = kind;
    this.textKeys = random.nextInt(3) == 0;
    List<String> types = new ArrayList<>(COMMON);
    types.addAll(kind == SourceKind.POSTGRES ? POSTGRES : kind.isMySql() ? MYSQL : EMBEDDED);
    if (kind == SourceKind.POSTGRES) {
      creation.add("CREATE TYPE mood AS ENUM ('sad', 'a b')");
    }
    if (kind == SourceKind.SQLITE) {
      creation.add("PRAGMA encoding = " + pick(random, "'UTF-8' | 'UTF-16le' | 'UTF-16be'"));
      creation.add("PRAGMA journal_mode = " + pick(random, "WAL | DELETE"));
      creation.add("PRAGMA foreign_keys = ON");
    }
    int parent = -1;
    for (int table = 0, count = random.nextInt(2, 5); table < count; table++) {
      columns.add(random.ints(random.nextInt(1, 5), 0, types.size()).mapToObj(types::get).toList());
      String key =
          table == 0
              ? "(id)"
              : pick(
                  random,
                  "(id) | (id) | (id, n) | none | (g)"
                      + (kind == SourceKind.POSTGRES ? " | (id) DEFERRABLE" : ""));
      boolean myIsam = kind.isMySql() && table > 1 && key.equals("(id, n)");
      create(table, key, myIsam ? -1 : parent, random);
      if (myIsam) {
        creation.add(creation.removeLast() + " ENGINE = MyISAM");
      }
      parent = key.equals("(id)") ? table : parent;
    }
  }

  private void create(int table, String key, int parent, Random random) {
    String id = textKeys ? "VARCHAR(9)" : "INT";
    List<String> parts =
        new ArrayList<>(List.of("id " + id + " NOT NULL", "n INT NOT NULL", "p " + id));
    for (int i = 0; i < columns.get(table).size(); i++) {
      parts.add("c" + i + " " + columns.get(table).get(i).split(" \\| ", 2)[0]);
    }
    if (key.equals("(g)")) {
      parts.add("g INT GENERATED ALWAYS AS (n * 2)" + (kind == SourceKind.H2 ? "" : " STORED"));
    }
    if (!key.equals("none")
        && (!key.equals("(g)") || kind == SourceKind.POSTGRES || kind == SourceKind.MYSQL)) {
      parts.add("PRIMARY KEY " + key);
    }
    if (parent >= 0) {
      parts.add(
          "FOREIGN KEY (p) REFERENCES t%d (id) ON DELETE %s ON UPDATE %s"
              .formatted(
                  parent,
                  pick(random, "CASCADE | CASCADE | SET NULL"),
                  pick(random, "CASCADE | SET NULL")));
    }
    boolean partitioned = kind == SourceKind.POSTGRES && key.equals("(id, n)");
    creation.add(
        "CREATE TABLE t"
            + table
            + " ("
            + String.join(", ", parts)
            + ")"
            + (partitioned ? " PARTITION BY RANGE (n)" : ""));
    if (partitioned) {
      creation.add(
          "CREATE TABLE t%1$d_low PARTITION OF t%1$d FOR VALUES FROM (0) TO (9)".formatted(table));
      creation.add("CREATE TABLE t%1$d_rest PARTITION OF t%1$d DEFAULT".formatted(table));
    }
  }

  static String pick(Random random, String choices) {
    String[] all = choices.split(" \\| ", -1);
    return all[random.nextInt(all.length)];
  }

  List<String> creation() {
    return creation;
  }

  /** Creates a database on a server, and gives its sessions unusual defaults. */
  List<String> database(String name, Random random) {
    if (kind.isMySql()) {
      return List.of(
          "CREATE DATABASE "
              + name
              + " COLLATE "
              + pick(random, "utf8mb4_general_ci | utf8mb4_unicode_ci | utf8mb4_bin"),
          Stream.of(
                  "sql_select_limit = DEFAULT | 3",
                  "time_zone = '+09:00' | '-03:30'",
                  "sql_mode = '' | 'ANSI' | 'NO_BACKSLASH_ESCAPES,PAD_CHAR_TO_FULL_LENGTH'",
                  "sql_safe_updates = 0 | 1",
                  "completion_type = 0 | 1",
                  "binlog_checksum = 'NONE' | 'CRC32'",
                  "binlog_row_metadata = 'MINIMAL' | 'FULL'",
                  "max_binlog_size = 16384 | DEFAULT")
              .map(setting -> "GLOBAL " + assignment(random, setting))
              .collect(Collectors.joining(", ", "SET ", "")));
    }
    return Stream.concat(
            Stream.of(
                "CREATE DATABASE "
                    + name
                    + " TEMPLATE template0 ENCODING "
                    + pick(
                        random,
                        "'UTF8' | 'LATIN1' | 'WIN1252' | 'UTF8' LOCALE_PROVIDER icu ICU_LOCALE 'en'")),
            Stream.of(
                    "timezone = 'Asia/Tokyo' | 'UTC'",
                    "datestyle = 'German' | 'ISO'",
                    "intervalstyle = sql_standard | iso_8601",
                    "bytea_output = 'escape' | hex",
                    "extra_float_digits = -5 | 1",
                    "search_path = '' | public",
                    "array_nulls = on | off",
                    "quote_all_identifiers = on | off",
                    "standard_conforming_strings = on | off",
                    "synchronous_commit = on | off")
                .map(setting -> "ALTER DATABASE " + name + " SET " + assignment(random, setting)))
        .toList();
  }

  private static String assignment(Random random, String setting) {
    String[] parts = setting.split(" = ", 2);
    return parts[0] + " = " + pick(random, parts[1]);
  }

  private String key(Random random) {
    return (textKeys ? "'k%d'" : "%d").formatted(random.nextInt(12));
  }

  private static String value(Random random, String type) {
    return random.nextInt(6) == 0 ? "NULL" : pick(random, type.split(" \\| ", 2)[1]);
  }

  /**
   * A write that both databases understand. A reference may be in another letter case if allowed.
   */
  String write(Random random, boolean otherCase) {
    int number = random.nextInt(columns.size());
    String table = "t" + number;
    List<String> types = columns.get(number);
    int column = random.nextInt(types.size());
    String parent =
        random.nextInt(4) == 0
            ? "NULL"
            : otherCase && random.nextBoolean()
                ? key(random).toUpperCase(Locale.ROOT)
                : key(random);
    return switch (random.nextInt(10)) {
      case 0, 1 -> "DELETE FROM " + table + " WHERE id = " + key(random);
      case 2 -> "UPDATE %s SET id = %s WHERE id = %s".formatted(table, key(random), key(random));
      case 3 ->
          "UPDATE %s SET c%d = %s WHERE id < %s"
              .formatted(table, column, value(random, types.get(column)), key(random));
      case 4 ->
          "UPDATE "
              + table
              + " SET "
              + pick(random, "n = n + 1 | p = " + parent + (textKeys ? "" : " | id = 11 - id"));
      default ->
          "INSERT INTO %s (id, n, p, %s) VALUES (%s, %d, %s, %s)"
              .formatted(
                  table,
                  IntStream.range(0, types.size())
                      .mapToObj(i -> "c" + i)
                      .collect(Collectors.joining(", ")),
                  key(random),
                  random.nextInt(12),
                  parent,
                  types.stream()
                      .map(type -> value(random, type))
                      .collect(Collectors.joining(", ")));
    };
  }

  /** The statements of a transaction, with {@code ?} in place of each ordinary write. */
  List<String> transaction(Random random, boolean onSource) {
    String forms =
        "? | ? | ? | BEGIN;?;?;COMMIT | BEGIN;?;ROLLBACK | BEGIN;?;SAVEPOINT s;?;ROLLBACK TO SAVEPOINT s;?;COMMIT";
    if (onSource && kind.isMySql()) {
      forms +=
          " | BEGIN;?;SAVEPOINT s;?;CREATE TEMPORARY TABLE x (a INT);ROLLBACK TO s;?;"
              + pick(random, "COMMIT | ROLLBACK")
              + ";DROP TEMPORARY TABLE x"
              + " | XA START 'x';?;?;XA END 'x';"
              + pick(
                  random,
                  "XA COMMIT 'x' ONE PHASE | XA PREPARE 'x';XA COMMIT 'x' | XA PREPARE 'x';XA ROLLBACK 'x'")
              + " | "
              + pick(
                      random,
                      "DELETE t0, t1 FROM t0 JOIN t1 ON t1.p = t0.id WHERE t0.id = @ | REPLACE INTO t0 (id, n) VALUES (@, 1)")
                  .replace("@", key(random));
    }
    return List.of(pick(random, forms).split(";"));
  }

  /** DDL after which the writes are still valid. No table references the last one. */
  List<String> definition(Random random) {
    String forms =
        "ALTER TABLE @ ADD COLUMN extra INT DEFAULT 7 | CREATE INDEX extra ON @ (n) | ALTER TABLE @ ADD CHECK (n >= 0) | CREATE TABLE extra (a INT);INSERT INTO extra VALUES (1) | TRUNCATE TABLE $ | ALTER TABLE @ RENAME TO away;DELETE FROM away WHERE n < 5;ALTER TABLE away RENAME TO @"
            + (kind.isMySql()
                ? " | # job\nTRUNCATE $ | /*!40000 TRUNCATE $ */ | OPTIMIZE TABLE @ | ALTER TABLE t0 DROP n, ADD n INT NOT NULL AFTER id | CREATE TABLE fresh LIKE $;RENAME TABLE $ TO stale, fresh TO $;DROP TABLE stale"
                : " | ALTER TABLE t0 ALTER n TYPE int USING n * 100 | ALTER TYPE mood RENAME VALUE 'sad' TO 'glad' | VACUUM FULL @ | ALTER TABLE @ ENABLE ROW LEVEL SECURITY | CREATE TABLE fresh (LIKE $ INCLUDING ALL);DROP TABLE $;ALTER TABLE fresh RENAME TO $");
    return List.of(
        pick(random, forms)
            .replace("@", "t" + random.nextInt(columns.size()))
            .replace("$", "t" + (columns.size() - 1))
            .split(";"));
  }
}
