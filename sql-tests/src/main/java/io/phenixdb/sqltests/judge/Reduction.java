package io.phenixdb.sqltests.judge;

import static java.util.Objects.requireNonNull;

import io.phenixdb.sqltests.generator.Rendering;
import io.phenixdb.sqltests.generator.Sql;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes a finding short: first its statement, then the statements before it, and then their rows
 * and clauses. Used once.
 */
final class Reduction {
  private final Setup setup;
  private final Trial trial;
  private final Step last;
  private final Map<Sql, Sql> replacements;
  private List<Step> before;
  private Difference difference;
  private int replays;

  Reduction(Trial trial, List<Step> before, Step last, Difference difference) {
    Setup setup = trial.setup();
    this.trial = trial;
    this.replacements = trial.replacements();
    // PostgreSQL is still needed to excuse errors.
    this.setup =
        difference.way() == null || difference.outcome().failed() ? setup : setup.withoutPostgres();
    this.before = before;
    this.difference = difference;
    List<Way> ways = List.of(Objects.requireNonNullElse(difference.way(), Way.PLAIN));
    this.last =
        switch (last) {
          case Step.Command command -> command;
          case Step.Query query -> new Step.Query(query.sql(), ways);
          case Step.Change change -> new Step.Change(change.sql(), ways, difference.committed());
        };
  }

  /**
   * A script that shows the difference, which its comments describe.
   *
   * @param maxReplays how often it may create new databases, which takes a tenth of a second
   */
  String script(int maxReplays) {
    replays = maxReplays;
    boolean repeatable = !difference.committed();
    while (simplify(last.sql(), repeatable ? () -> recurs(trial) : this::replay)) {
      // A simpler select list may free a table for removal.
    }
    for (int size = Math.max(1, before.size() / 4); size > 0; size /= 2) {
      removeRuns(size);
    }
    before.forEach(step -> simplify(step.sql(), this::replay));
    String script = text();
    replacements.clear();
    return script;
  }

  private void removeRuns(int size) {
    for (int end = before.size(); end > 0; end -= size) {
      List<Step> all = before;
      before = new ArrayList<>(all);
      before.subList(Math.max(0, end - size), end).clear();
      if (!replay()) {
        before = all;
      }
    }
  }

  /** Tries the simpler forms of each piece, and tells whether any was taken. */
  private boolean simplify(Sql sql, BooleanSupplier stillFails) {
    Set<Sql> tried = Collections.newSetFromMap(new IdentityHashMap<>());
    boolean changed = false;
    while (untried(sql, tried) instanceof Sql.Reducible piece) {
      for (Sql simpler : piece.simpler()) {
        replacements.put(piece, simpler);
        if (stillFails.getAsBoolean()) {
          changed = true;
          break;
        }
        replacements.remove(piece);
      }
    }
    return changed;
  }

  private Sql.@Nullable Reducible untried(Sql sql, Set<Sql> tried) {
    for (Sql.Reducible piece :
        Rendering.of(sql, Rendering.Reader.ENGINE, replacements).reducible()) {
      if (tried.add(piece)) {
        return piece;
      }
    }
    return null;
  }

  private boolean replay() {
    if (replays-- <= 0) {
      return false;
    }
    try (Trial fresh = new Trial(setup, replacements)) {
      before.forEach(step -> fresh.run(step, new Report()));
      return recurs(fresh);
    }
  }

  private boolean recurs(Trial on) {
    Difference again = on.run(last, new Report());
    boolean recurs = difference.isLike(again);
    difference = recurs ? requireNonNull(again) : difference;
    return recurs;
  }

  private String text() {
    StringBuilder script = new StringBuilder();
    Stream.concat(before.stream(), Stream.of(last))
        .forEach(step ->
            script
                .append(Rendering.of(step.sql(), Rendering.Reader.ENGINE, replacements).text())
                .append(";\n"));
    difference.toString().lines().forEach(line -> script.append("-- ").append(line).append('\n'));
    return script.toString();
  }
}
