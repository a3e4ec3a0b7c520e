package io.phenixdb.sqltests.judge;

import io.phenixdb.sqltests.reference.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** What a campaign has run, reached and found. Confined to one thread. */
public final class Report {
  /** The section that counts statements by kind. */
  public static final String STATEMENTS = "statements";

  public static final String QUERIES = "queries";
  public static final String WITH_ROWS = "queries with rows";

  /** The section that counts runs by what the reference said. */
  public static final String VERDICTS = "verdicts";

  public static final String RIGHT = "right";
  public static final String CONFIRMED = "confirmed by PostgreSQL";

  /** The section that counts what the tuner has done. */
  public static final String DECISIONS = "decisions";

  private static final String REFUSALS = "refusals";

  private final Map<String, Map<String, Long>> counts = new TreeMap<>();

  /** The shortest statement for each kind of refusal. */
  private final Map<String, String> examples = new HashMap<>();

  private final List<String> findings = new ArrayList<>();

  private final List<String> judged = new ArrayList<>();

  void add(String section, String name) {
    add(section, name, 1);
  }

  void add(String section, String name, long times) {
    counts.computeIfAbsent(section, _ -> new TreeMap<>()).merge(name, times, Long::sum);
  }

  void refused(String database, Outcome outcome, String sql) {
    String message =
        outcome
            .error()
            .lines()
            .findFirst()
            .orElse("")
            .replaceAll("(?<!^)\\b\\d+\\b|\"[^\"]*\"", "_");
    String kind = database + ": " + message.substring(0, Math.min(message.length(), 90));
    add(REFUSALS, kind);
    examples.merge(kind, sql, BinaryOperator.minBy(Comparator.comparingInt(String::length)));
  }

  void found(String script) {
    findings.add(script);
  }

  void confirm(String sql) {
    judged.add(sql);
  }

  /** The queries and modifications that succeeded, and that an oracle found right. */
  public List<String> judged() {
    return List.copyOf(judged);
  }

  /** A script for each wrong outcome. */
  public List<String> findings() {
    return List.copyOf(findings);
  }

  /** How often something has happened. */
  public long count(String section, String name) {
    return section(section).getOrDefault(name, 0L);
  }

  /** The counts of a section by name. The kinds of {@code sys.plan_coverage} are sections too. */
  public Map<String, Long> section(String name) {
    return Map.copyOf(counts.getOrDefault(name, Map.of()));
  }

  /** The rules or the operators that no statement has reached. */
  public List<String> unreached(String kind) {
    return section(kind).entrySet().stream()
        .filter(each -> each.getValue() == 0)
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    for (String section : List.of(STATEMENTS, VERDICTS, DECISIONS, REFUSALS)) {
      text.append(section).append(":\n");
      counts
          .getOrDefault(section, Map.of())
          .forEach((name, times) -> {
            text.append(String.format(Locale.ROOT, "%8d %s\n", times, name));
            if (examples.get(name) instanceof String example) {
              text.append("           ").append(example).append('\n');
            }
          });
    }
    for (String kind : List.of("rule", "operator")) {
      text.append(
          "%ss: %s, not reached: %s\n".formatted(kind, section(kind).size(), unreached(kind)));
    }
    return text + "pairs of adjacent operators reached: " + section("pair").size();
  }
}
