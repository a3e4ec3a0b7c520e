package io.phenixdb.tests.script;

import io.phenixdb.tests.script.Outcomes.Outcome;
import io.phenixdb.tests.script.SqlScript.Block;
import io.phenixdb.tests.script.SqlScript.Kind;
import java.util.ArrayList;
import java.util.List;

/** Writes actual results into the text of a script. Statements and comments stay as they are. */
final class ScriptUpdate {
  private final List<String> lines;
  private final boolean postgres;

  /**
   * @param postgres whether the results are those of the PostgreSQL port
   */
  ScriptUpdate(String text, boolean postgres) {
    this.lines = new ArrayList<>(text.lines().toList());
    this.postgres = postgres;
  }

  String text() {
    return String.join("\n", lines) + "\n";
  }

  /**
   * Replaces what a block expects. Call it for later blocks first, since it moves the lines below.
   *
   * @return false if only the author can: for a plan, a result that the format cannot hold, and a
   *     difference on the PostgreSQL port that has no reason yet
   */
  boolean replace(Block block, Outcome outcome) {
    List<String> part = part(block);
    if (part.isEmpty()
        || block.kind() == Kind.PLAN
        || outcome.rows().stream().anyMatch(row -> row.isBlank() || row.startsWith("#"))) {
      return false;
    }
    if (part.contains("----")) {
      part.subList(part.indexOf("----"), part.size()).clear();
    }
    String head = head(block.kind(), outcome);
    part.set(0, head);
    if (head.startsWith("query")) {
      part.add("----");
      part.addAll(
          block.kind() == Kind.QUERY_SORTED
              ? outcome.rows().stream().sorted().toList()
              : outcome.rows());
    }
    return true;
  }

  /** A view of the block's lines before the variant for the PostgreSQL port, or of the variant. */
  private List<String> part(Block block) {
    int start = block.line() - 1;
    int end = start;
    while (end < lines.size() && !lines.get(end).isBlank()) {
      end++;
    }
    int variant = start;
    while (variant < end && !lines.get(variant).startsWith(SqlScript.POSTGRES)) {
      variant++;
    }
    return postgres
        ? lines.subList(Math.min(variant + 1, end), end)
        : lines.subList(start, variant);
  }

  private static String head(Kind kind, Outcome outcome) {
    if (!outcome.state().isEmpty()) {
      return "error " + outcome.state();
    }
    if (outcome.count() >= 0) {
      return kind == Kind.COUNT ? "count " + outcome.count() : "ok";
    }
    return switch (kind) {
      case COLUMNS -> "columns " + outcome.columns();
      case SHAPE -> "shape " + outcome.rows().size();
      case QUERY_SORTED -> "query sorted";
      case OK, COUNT, ERROR, QUERY, PLAN -> "query";
    };
  }
}
