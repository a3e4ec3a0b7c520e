package io.phenixdb.planner.cache.literal;

import io.phenixdb.planner.binder.value.TypingTrace;
import io.phenixdb.planner.cache.parameter.ParameterCasts;
import io.phenixdb.planner.optimizer.selectivity.SampleValues;
import io.phenixdb.planner.optimizer.selectivity.ValueEstimates;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import org.jspecify.annotations.Nullable;

/**
 * Plans templates, and checks that the plan of a template is as good as that of its statement.
 * Thread-safe.
 */
public final class TemplatePlanner {
  private final StatementShapes shapes = new StatementShapes();

  /** Plans a text without a cache; the estimates see the given values of its parameters. */
  @FunctionalInterface
  public interface Planning {
    PlannedStatement plan(String sql, ParameterCasts casts, SampleValues sample, TypingTrace trace);
  }

  /** See {@link StatementShapes#template}. */
  public @Nullable LiteralTemplate template(String sql, Catalog catalog) {
    return shapes.template(sql, catalog);
  }

  /**
   * Plans a template for its values.
   *
   * @param written the plan of the statement as it was written
   * @param meaning the trace of that planning
   * @return null when the template fails, is typed differently, returns other columns, or loses an
   *     access path
   */
  public @Nullable TemplatePlan plan(
      LiteralTemplate template, PlannedStatement written, TypingTrace meaning, Planning planning) {
    SampleValues sample = new SampleValues(template.values());
    TypingTrace trace = new TypingTrace();
    PlannedStatement planned = planOrNull(template, sample, trace, planning);
    PlanProfile own = planned == null ? null : PlanProfile.of(planned);
    PlanProfile wanted = PlanProfile.of(written);
    if (planned == null
        || own == null
        || wanted == null
        || planned.parameters().size() != template.values().size()
        || !trace.matches(meaning)
        || !own.canReplace(wanted)) {
      shapes.reject(template);
      return null;
    }
    // With one table, the only choice that depends on values is made by the scan as it starts.
    return new TemplatePlan(
        planned, own.tableReads() > 1 ? sample.estimates() : ValueEstimates.NONE);
  }

  private static @Nullable PlannedStatement planOrNull(
      LiteralTemplate template, SampleValues sample, TypingTrace trace, Planning planning) {
    try {
      return planning.plan(template.key().text(), template.key().casts(), sample, trace);
    } catch (DatabaseException e) {
      if (e.state() == SqlState.QUERY_CANCELED) {
        throw e;
      }
      return null;
    }
  }
}
