package io.phenixdb.executor.monitor.workload;

import io.phenixdb.planner.cache.parameter.ParameterCasts;
import io.phenixdb.planner.rewrite.routine.Variables;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a query or modification, from which the advisor plans it again.
 *
 * @param values of its parameters, as numbers and strings
 * @param variables of its routine; null for a client's statement
 */
public record StatementSample(
    String sql, List<Object> values, StatementOrigin origin, @Nullable Variables variables) {
  static final int MAX_CHARACTERS = 20_000;
  private static final int MAX_VALUE_CHARACTERS = 200;
  private static final Pattern PLACEHOLDER = Pattern.compile("(?<![\\w$])\\$\\d+");

  /** The sample of an execution, or null for a text that is too long to keep. */
  static @Nullable StatementSample of(
      String sql,
      List<? extends @Nullable Object> values,
      StatementOrigin origin,
      @Nullable Variables variables) {
    List<Object> kept = new ArrayList<>();
    for (Object value : values) {
      kept.add(estimable(value));
    }
    return sql.length() > MAX_CHARACTERS ? null : new StatementSample(sql, kept, origin, variables);
  }

  /**
   * A sample of the normalized text, which may be stored because it has no values. It counts as
   * older than any other.
   */
  public StatementSample withoutValues(String normalizedText) {
    return new StatementSample(
        PLACEHOLDER.matcher(normalizedText).replaceAll("?"),
        List.of(),
        new StatementOrigin(
            origin.role(),
            origin.privilegesOf(),
            origin.schema(),
            origin.laterSchemas(),
            ParameterCasts.NONE,
            -1),
        variables);
  }

  private static Object estimable(@Nullable Object value) {
    return switch (value) {
      case Number number -> number;
      case String text -> text.substring(0, Math.min(text.length(), MAX_VALUE_CHARACTERS));
      case java.util.Date time -> time.toString();
      case Temporal time -> time.toString();
      case null, default -> "";
    };
  }
}
