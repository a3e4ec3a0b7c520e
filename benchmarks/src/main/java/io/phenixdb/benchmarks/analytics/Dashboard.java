package io.phenixdb.benchmarks.analytics;

import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;

/**
 * The queries of a web shop's dashboard, over generated events. Users, pages and countries are
 * skewed, and a tenth of the amounts are NULL. Every answer is small, so that the time is that of
 * the query and not that of the driver. Stateless.
 */
final class Dashboard {
  private static final LocalDateTime START = LocalDateTime.of(2025, 1, 1, 0, 0);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);
  private static final long YEAR_SECONDS = 365 * 86_400L;
  private static final List<String> KINDS = List.of("view", "click", "search", "cart", "purchase");
  private static final List<String> DEVICES = List.of("phone", "desktop", "tablet", "tv");

  /** A name and a query on each line; an indented line continues the query. */
  private static final String QUERIES =
      """
      range join: SELECT band, COUNT(*), SUM(amount) FROM events
        JOIN bands ON amount >= lo AND amount < hi GROUP BY band
      OR join: SELECT w.id, COUNT(*) FROM events e
        JOIN watched w ON e.user_id = w.user_id OR e.product = w.product GROUP BY w.id
      star join: SELECT plan, kind, COUNT(*), SUM(amount) FROM events e
        JOIN users u ON u.id = e.user_id GROUP BY plan, kind
      anti join: SELECT plan, COUNT(*) FROM users u WHERE NOT EXISTS
        (SELECT 1 FROM events e WHERE e.user_id = u.id AND kind = 'purchase') GROUP BY plan
      percentiles by group: SELECT country, PERCENTILE_CONT(0.5) WITHIN GROUP (ORDER BY latency),
        PERCENTILE_CONT(0.99) WITHIN GROUP (ORDER BY latency) FROM events GROUP BY country
      REGEXP_REPLACE: SELECT REGEXP_REPLACE(url, '^https?://(?:www\\.)?([^/]+)/.*$', '\\1') AS host,
        COUNT(*) FROM events GROUP BY 1
      REGEXP_REPLACE of all matches: SELECT REGEXP_REPLACE(url, '[0-9]+', '#', 'g'), COUNT(*)
        FROM events GROUP BY 1
      SPLIT_PART with UPPER: SELECT UPPER(SPLIT_PART(url, '/', 4)), COUNT(*) FROM events GROUP BY 1
      LIKE: SELECT device, COUNT(*) FROM events WHERE url LIKE '%/section1%/7%' GROUP BY device
      CUBE: SELECT country, device, kind, COUNT(*), SUM(amount) FROM events
        GROUP BY CUBE (country, device, kind)
      moving average: SELECT MAX(mean), MIN(mean) FROM (SELECT AVG(latency)
        OVER (ORDER BY id ROWS BETWEEN 99 PRECEDING AND CURRENT ROW) AS mean FROM events) AS t
      running sum by partition: SELECT MAX(total) FROM (SELECT SUM(amount)
        OVER (PARTITION BY user_id ORDER BY id) AS total FROM events) AS t
      ROW_NUMBER by partition: SELECT kind, COUNT(*) FROM (SELECT kind, ROW_NUMBER()
        OVER (PARTITION BY user_id ORDER BY happened DESC, id) AS place FROM events) AS t
        WHERE place <= 3 GROUP BY kind
      LAG by partition: SELECT previous, kind, COUNT(*) FROM (SELECT kind, LAG(kind)
        OVER (PARTITION BY user_id ORDER BY happened, id) AS previous FROM events) AS t
        GROUP BY previous, kind
      EXTRACT of weekday and hour: SELECT EXTRACT(DOW FROM happened), EXTRACT(HOUR FROM happened),
        COUNT(*) FROM events GROUP BY 1, 2
      DATE_TRUNC: SELECT CAST(DATE_TRUNC('month', happened) AS DATE), SUM(amount) FROM events
        GROUP BY 1
      COUNT(DISTINCT): SELECT COUNT(DISTINCT user_id), COUNT(DISTINCT url) FROM events
      COUNT(DISTINCT) by day: SELECT CAST(happened AS DATE), COUNT(DISTINCT user_id), COUNT(*)
        FROM events GROUP BY 1
      top groups by text: SELECT url, COUNT(*) AS hits FROM events GROUP BY url
        ORDER BY hits DESC, url LIMIT 10
      top groups by two columns: SELECT user_id, product, COUNT(*) AS hits, SUM(amount) FROM events
        GROUP BY user_id, product ORDER BY hits DESC, user_id, product LIMIT 10
      funnel: SELECT country, COUNT(*) FILTER (WHERE kind = 'cart'),
        SUM(CASE WHEN kind = 'purchase' THEN amount ELSE 0 END) FROM events GROUP BY country
      """;

  private Dashboard() {}

  /** Writes the events to a file in a directory. */
  static QuerySet generate(int events, Path directory) throws IOException {
    Path file = directory.resolve("events.csv").toAbsolutePath();
    int users = events / 20;
    Random random = new Random(1);
    try (Writer out = Files.newBufferedWriter(file)) {
      for (int id = 0; id < events; id++) {
        long second = YEAR_SECONDS * id / events + random.nextInt(600);
        out.write(id + "," + TIME.format(START.plusSeconds(second)) + "," + event(users, random));
      }
    }
    Map<String, String> queries = new LinkedHashMap<>();
    for (String line : QUERIES.replace("\n  ", " ").lines().toList()) {
      queries.put(line.substring(0, line.indexOf(": ")), line.substring(line.indexOf(": ") + 2));
    }
    return new QuerySet(
        List.of(
            "CREATE TABLE events (id BIGINT, happened TIMESTAMP, user_id INTEGER, product INTEGER,"
                + " kind VARCHAR, country VARCHAR, device VARCHAR, url VARCHAR,"
                + " amount DECIMAL(10, 2), latency DOUBLE PRECISION)",
            "COPY events FROM '" + file + "' (FORMAT CSV, HEADER false)",
            series("users", "i AS id, 'plan' || CAST(i % 7 AS VARCHAR) AS plan", users),
            series("bands", "i AS band, i * 5 AS lo, i * 5 + 5 AS hi", 100),
            series("watched", "i AS id, i * 97 AS user_id, i * 41 + 900 AS product", 100)),
        queries);
  }

  private static String series(String table, String columns, int rows) {
    return "CREATE TABLE %s AS SELECT %s FROM (SELECT CAST(n AS INTEGER) AS i FROM generate_series(0, %s) AS g(n)) AS t"
        .formatted(table, columns, rows - 1);
  }

  private static String event(int users, Random random) {
    int product = skewed(5_000, random);
    String url =
        (product % 3 == 0 ? "https://www.shop" : "https://shop")
            + skewed(20, random)
            + ".example/section"
            + product % 40
            + "/"
            + product
            + (random.nextInt(4) == 0 ? "?session=" + random.nextInt(1_000_000) : "");
    return String.join(
            ",",
            String.valueOf(skewed(users, random)),
            String.valueOf(product),
            KINDS.get(skewed(KINDS.size(), random)),
            "country" + skewed(50, random),
            DEVICES.get(skewed(DEVICES.size(), random)),
            url,
            random.nextInt(10) == 0 ? "" : BigDecimal.valueOf(skewed(50_000, random), 2).toString(),
            String.valueOf(Math.exp(4 + random.nextGaussian())))
        + "\n";
  }

  /** A number below a bound; the lowest quarter of the numbers is drawn half of the time. */
  private static int skewed(int bound, Random random) {
    double uniform = random.nextDouble();
    return (int) (bound * uniform * uniform);
  }
}
