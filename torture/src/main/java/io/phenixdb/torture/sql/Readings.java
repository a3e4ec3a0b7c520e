package io.phenixdb.torture.sql;

import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Random changes of a table of readings, and the continuous aggregates over it. Its time runs over
 * a night in which clocks are set back; a fifth of the rows come late. Confined to one thread.
 */
final class Readings {
  private static final Instant START = Instant.parse("2026-10-24T18:00:00Z");
  private static final int DEVICES = 4;

  static final List<String> TABLES =
      List.of(
          "CREATE TABLE device (id INT PRIMARY KEY, site VARCHAR)",
          "INSERT INTO device VALUES (0, 'a'), (1, 'a'), (2, 'b'), (3, NULL)",
          "CREATE TABLE reading (id INT PRIMARY KEY, at TIMESTAMP WITH TIME ZONE, day DATE,"
              + " device INT REFERENCES device ON DELETE CASCADE, v INT, price DECIMAL(8, 2))");

  /**
   * A continuous aggregate.
   *
   * @param plain a query without any for the same rows
   */
  record View(String name, String query, String plain) {
    View(String name, String query) {
      this(name, query, query);
    }
  }

  /** Those that others read come first. */
  static final List<View> VIEWS =
      List.of(
          new View(
              "hourly",
              "SELECT TIME_BUCKET('1 hour', at) AS hour, device, COUNT(*) AS n, SUM(v) AS total,"
                  + " AVG(v) AS mean, AVG(price) AS price, MAX(v) - MIN(v) AS spread,"
                  + " LAST(v, id) AS latest, COUNT(v) FILTER (WHERE v > 50) AS high"
                  + " FROM reading GROUP BY 1, 2"),
          new View(
              "medians",
              "SELECT TIME_BUCKET('20 minutes', at), MEDIAN(v), COUNT(DISTINCT device)"
                  + " FROM reading WHERE v <> 7 GROUP BY 1 HAVING COUNT(*) > 1"),
          new View(
              "berlin",
              "SELECT TIME_BUCKET('50 minutes', at, 'Europe/Berlin') AS b, SUM(v)"
                  + " FROM reading GROUP BY b"),
          new View("monthly", "SELECT TIME_BUCKET('1 month', day), MAX(v) FROM reading GROUP BY 1"),
          new View(
              "sites",
              "SELECT TIME_BUCKET('3 hours', r.at), d.site, SUM(r.price)"
                  + " FROM reading AS r LEFT JOIN device AS d ON d.id = r.device GROUP BY 1, 2"),
          new View(
              "daily",
              "SELECT TIME_BUCKET('1 day', hour, 'Europe/Berlin'), CAST(SUM(n) AS BIGINT) AS n"
                  + " FROM hourly GROUP BY 1",
              "SELECT TIME_BUCKET('1 day', at, 'Europe/Berlin'), COUNT(*)"
                  + " FROM reading GROUP BY 1"));

  private final Random random;
  private int nextId;
  private int minute;

  Readings(Random random) {
    this.random = random;
  }

  /** A statement that changes rows. */
  String change() {
    int id = random.nextInt(nextId + 1);
    int device = random.nextInt(DEVICES);
    return switch (random.nextInt(40)) {
      case 0, 1, 2 ->
          "UPDATE reading SET v = v + 1 WHERE id BETWEEN %s AND %s".formatted(id, id + 3);
      case 3, 4, 5 ->
          "UPDATE reading SET at = %s, day = day + 9 WHERE id = %s".formatted(time(), id);
      case 6, 7, 8 -> "DELETE FROM reading WHERE id BETWEEN %s AND %s".formatted(id, id + 2);
      case 9, 10 ->
          "INSERT INTO reading VALUES %s ON CONFLICT (id) DO UPDATE SET at = excluded.at"
              .formatted(row(id));
      case 11 -> "UPDATE device SET site = 's%s' WHERE id = %s".formatted(id % 3, device);
      case 12 ->
          random.nextInt(5) == 0
              ? "DELETE FROM device WHERE id = " + device
              : "DELETE FROM reading WHERE v %% 13 = %s".formatted(id % 13);
      case 13, 14 -> "INSERT INTO device VALUES (%s, 'c') ON CONFLICT DO NOTHING".formatted(device);
      default -> {
        int count = random.nextInt(30) == 0 ? 300 : 1 + random.nextInt(6);
        minute += random.nextInt(12);
        yield Stream.generate(() -> row(++nextId))
            .limit(count)
            .collect(Collectors.joining(", ", "INSERT INTO reading VALUES ", ""));
      }
    };
  }

  private String row(int id) {
    return "(%s, %s, DATE '2026-01-01' + %s, %s, %s, %s.%s)"
        .formatted(
            id,
            time(),
            minute / 10 - (random.nextInt(5) == 0 ? random.nextInt(90) : 0),
            orNull(random.nextInt(DEVICES)),
            orNull(random.nextInt(100)),
            random.nextInt(50),
            random.nextInt(100));
  }

  private String orNull(int value) {
    return random.nextInt(15) == 0 ? "NULL" : Integer.toString(value);
  }

  /** Whole minutes, so that many rows share a time, and many lie where a bucket begins. */
  private String time() {
    int kind = random.nextInt(100);
    if (kind < 2) {
      return "NULL";
    }
    int at =
        kind < 4
            ? minute + random.nextInt(5_000_000)
            : kind < 24 ? random.nextInt(-600, minute + 1) : minute;
    return "CAST('" + START.plusSeconds(60L * at) + "' AS TIMESTAMP WITH TIME ZONE)";
  }
}
