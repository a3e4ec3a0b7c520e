package io.phenixdb.sqltests.rules;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A block of a file of cases.
 *
 * @param head its first line
 * @param statements one, unless it is a setup
 * @param plan the expected lines of EXPLAIN
 */
record RuleCase(String head, List<String> statements, List<String> plan) {
  private static final String BEFORE_PLAN = "----";
  private static final String SOURCE = "setup in ";

  static RuleCase parse(String block) {
    List<String> lines = block.lines().toList();
    List<String> first = lines.stream().takeWhile(line -> !line.equals(BEFORE_PLAN)).toList();
    return new RuleCase(
        first.getFirst(),
        first.subList(1, first.size()),
        lines.stream().skip(first.size() + 1L).toList());
  }

  boolean isSetup() {
    return head.equals("setup");
  }

  /** The JDBC URL of the other database in which the statements run, or null. */
  @Nullable String source() {
    return head.startsWith(SOURCE) ? head.substring(SOURCE.length()) : null;
  }

  boolean hasPlan() {
    return !isSetup() && source() == null && !head.startsWith("#");
  }

  String rule() {
    return head.substring(0, head.indexOf(' '));
  }

  boolean fires() {
    return head.startsWith(rule() + " fires:");
  }

  /** The block as it is written, with another plan. */
  String text(List<String> actualPlan) {
    List<String> lines = new ArrayList<>(List.of(head));
    lines.addAll(statements);
    if (hasPlan()) {
      lines.add(BEFORE_PLAN);
      lines.addAll(actualPlan);
    }
    return String.join("\n", lines);
  }
}
