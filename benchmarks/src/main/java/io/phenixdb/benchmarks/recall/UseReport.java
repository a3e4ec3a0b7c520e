package io.phenixdb.benchmarks.recall;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Replays the uses of rows over time, and prints how well strength and consolidation foresee the
 * next ones. At each of eight moments, the earlier uses are stated as feedback, and the following
 * fiftieth of all uses is the test. Uses of rows that do not exist yet are left out. Confined to
 * one run.
 */
final class UseReport {
  private static final int MOMENTS = 8;
  private static final int DAY_SECONDS = 86_400;

  private static final String USED =
      "SELECT id FROM item JOIN item_feedback USING (id) WHERE %s GROUP BY id ORDER BY %s DESC, id";
  private static final String A_FIFTH = " LIMIT (SELECT count(*) / 5 FROM item)";

  /** A use of the row of a name. A search for it finds all rows whose names have its folder. */
  record Use(long seconds, String name) {
    String folder() {
      return name.substring(0, name.lastIndexOf('/') + 1);
    }
  }

  private final MemoryClient client;
  private final Map<String, Long> ids = new HashMap<>();
  private final Map<String, Integer> hits = new LinkedHashMap<>();
  private int tests;

  private UseReport(MemoryClient client) {
    this.client = client;
  }

  /** Reads lines with the seconds since 1970, a tab and a name. */
  static List<Use> read(Path file) throws IOException {
    return Files.readAllLines(file).stream()
        .map(line -> line.split("\t", 2))
        .map(fields -> new Use(Long.parseLong(fields[0]), fields[1]))
        .sorted(Comparator.comparingLong(Use::seconds))
        .toList();
  }

  /** Half of the uses go to lasting favourites, and half to rows that are in fashion. */
  static List<Use> generated(int count) {
    SplittableRandom random = new SplittableRandom(1);
    List<Use> uses = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int row =
          (int) Math.pow(400, random.nextDouble()) + (random.nextBoolean() ? 0 : i / 100 * 37);
      uses.add(new Use((long) i * DAY_SECONDS / 4, row % 2 + "/" + row % 400));
    }
    return uses;
  }

  static void print(List<Use> uses, Path folder, PrintWriter out) throws SQLException {
    try (MemoryClient client = new MemoryClient(folder.toString())) {
      UseReport report = new UseReport(client);
      client.run("CREATE TABLE item (id BIGINT PRIMARY KEY, folder TEXT, matches INT DEFAULT 1)");
      client.run("CALL enable_feedback('item')");
      int stated = 0;
      for (int moment = 0; moment < MOMENTS; moment++) {
        int past = (int) (uses.size() * (0.3 + 0.09 * moment));
        client.run(
            "UPDATE item_feedback SET given_at = given_at - ? * INTERVAL '1 second'",
            (double) (uses.get(past).seconds() - uses.get(stated).seconds()));
        report.state(uses.subList(stated, past), uses.get(past).seconds());
        report.test(uses.subList(past, past + uses.size() / 50));
        stated = past;
      }
      out.printf(Locale.ROOT, "%,d uses; percent of %,d later ones%n", uses.size(), report.tests);
      report.hits.forEach((title, count) ->
          out.printf(Locale.ROOT, "%-48s %5.1f%n", title, 100.0 * count / report.tests));
    }
  }

  private void state(List<Use> uses, long nowSeconds) throws SQLException {
    client.connection().setAutoCommit(false);
    for (Use use : uses) {
      if (ids.putIfAbsent(use.name(), (long) ids.size()) == null) {
        client.run(
            "INSERT INTO item (id, folder) VALUES (?, ?)", ids.get(use.name()), use.folder());
      }
      client.run(
          "INSERT INTO item_feedback (id, given_at) VALUES (?, now() - ? * INTERVAL '1 second')",
          ids.get(use.name()),
          (double) (nowSeconds - use.seconds()));
    }
    client.connection().setAutoCommit(true);
    client.run("CALL enable_consolidation('item')");
  }

  private void test(List<Use> next) throws SQLException {
    List<Use> uses = next.stream().filter(use -> ids.containsKey(use.name())).toList();
    tests += uses.size();
    for (String folder : uses.stream().map(Use::folder).distinct().toList()) {
      List<Use> inFolder = uses.stream().filter(use -> use.folder().equals(folder)).toList();
      String ten = USED + " LIMIT 10";
      count(
          "among ten of their folder, by strength",
          inFolder,
          client.run(
              "SELECT id FROM item WHERE folder = ?"
                  + " ORDER BY HYBRID_RANK(matches, CANDIDATES => 1000000) DESC LIMIT 10",
              folder));
      count(
          "among ten of their folder, by recency",
          inFolder,
          client.run(ten.formatted("folder = ?", "max(given_at)"), folder));
      count(
          "among ten of their folder, by count",
          inFolder,
          client.run(ten.formatted("folder = ?", "count(*)"), folder));
    }
    client.run(
        "ALTER TABLE item ADD TIER POLICY weak MOVE TO COLD AFTER INTERVAL '0' DAY"
            + " WHERE item_score(id) <= 0.8");
    client.run("CHECKPOINT");
    count(
        "in the fifth that is not COLD, by score",
        uses,
        client.run("SELECT id FROM item WHERE TIER_OF(item) <> 'COLD'"));
    client.run("ALTER TABLE item DROP TIER POLICY weak");
    client.run("ALTER TABLE item SET TIER HOT");
    count(
        "in the fifth that is not COLD, by age",
        uses,
        client.run(USED.formatted("TRUE", "min(given_at)") + A_FIFTH));
    count(
        "in the fifth that is not COLD, by the last use",
        uses,
        client.run(USED.formatted("TRUE", "max(given_at)") + A_FIFTH));
  }

  private void count(String title, List<Use> uses, List<Long> chosen) {
    Set<Long> rows = new HashSet<>(chosen);
    hits.merge(
        title,
        (int) uses.stream().filter(use -> rows.contains(ids.get(use.name()))).count(),
        Integer::sum);
  }
}
