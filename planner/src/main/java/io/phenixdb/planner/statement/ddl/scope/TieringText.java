package io.phenixdb.planner.statement.ddl.scope;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.rewrite.tiering.TierAge;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TieringDefinition;
import java.util.List;
import java.util.stream.Collectors;

/** Writes the TIERING clause of a table as SQL. */
public final class TieringText {
  private TieringText() {}

  /** The TIERING clause. */
  public static String clause(TableDefinition table, TieringDefinition tiering) {
    return "TIERING ON ("
        + Identifiers.text(table.columns().get(tiering.column()).name())
        + ") "
        + steps(tiering.steps());
  }

  /** Steps in parentheses. */
  public static String steps(List<TieringDefinition.Step> steps) {
    return steps.stream().map(TieringText::step).collect(Collectors.joining(", ", "(", ")"));
  }

  /** One step of a TIERING clause. */
  public static String step(TieringDefinition.Step step) {
    String what = step.tier() == null ? "DELETE" : step.tier().name();
    boolean fromTheStart = step.afterMonths() == 0 && step.afterMicros() == 0;
    return fromTheStart
        ? what
        : what + " AFTER " + new TierAge(step.afterMonths(), step.afterMicros()).sql();
  }
}
