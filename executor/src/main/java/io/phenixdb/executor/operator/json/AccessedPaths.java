package io.phenixdb.executor.operator.json;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.function.json.JsonMembers;
import io.phenixdb.planner.catalog.builtin.JsonFunction;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.storage.error.DatabaseException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Computes the paths that a {@link DocumentAccess} reads in a run. Thread-safe.
 *
 * @param arguments the second argument of each of its calls
 */
record AccessedPaths(DocumentAccess access, List<Evaluator> arguments) {
  private static final Pattern POSITION = Pattern.compile("\\s*[-+]?[0-9]+\\s*");

  static AccessedPaths of(DocumentAccess access, Function<Expression, Evaluator> compiler) {
    return new AccessedPaths(
        access,
        access.calls().stream().map(call -> compiler.apply(call.arguments().get(1))).toList());
  }

  /**
   * The paths to which an object can be reduced without changing the result. There are none if all
   * of it may be needed.
   */
  Set<List<String>> in(EvaluationContext context) {
    if (access.extracts()) {
      return extracted(context);
    }
    if (access.expression().function() == JsonFunction.JSON_CONTAINS) {
      return contained(context).keySet();
    }
    Set<String> names = new HashSet<>();
    Object argument = valueOf(arguments.getFirst(), context);
    return JsonMembers.addRead(access.expression().function(), argument, names)
        ? names.stream().map(List::of).collect(Collectors.toSet())
        : Set.of();
  }

  /** For {@code @>}, the paths that a document must have; see {@link JsonMembers#leaves}. */
  Map<List<String>, @Nullable Object> contained(EvaluationContext context) {
    return valueOf(arguments.getFirst(), context) instanceof byte[] json
        ? JsonMembers.leaves(json)
        : Map.of();
  }

  private Set<List<String>> extracted(EvaluationContext context) {
    List<String> path = new ArrayList<>();
    for (Evaluator argument : arguments) {
      Object value = valueOf(argument, context);
      for (Object step : value instanceof Object[] steps ? steps : new Object[] {value}) {
        String name = step instanceof byte[] text ? new String(text, StandardCharsets.UTF_8) : null;
        // Below the outermost object, a number may be a position in an array.
        if (name == null || (!path.isEmpty() && POSITION.matcher(name).matches())) {
          return Set.of();
        }
        path.add(name);
      }
    }
    return path.isEmpty() ? Set.of() : Set.of(path);
  }

  /** The value of a constant; null if it fails, which the first row that needs it reports. */
  static @Nullable Object valueOf(Evaluator constant, EvaluationContext context) {
    try {
      return constant.value(context);
    } catch (DatabaseException e) {
      if (!e.state().isCausedByValues()) {
        throw e;
      }
      return null;
    }
  }
}
