package io.phenixdb.executor.function.json;

import io.phenixdb.executor.value.codec.JsonOrder;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the conditions of a JSON path in three-valued logic. Null stands for unknown, which is
 * also the result if an operand raises an error of its values. Confined to one thread.
 */
final class PathConditions {
  private final PathEvaluation evaluation;
  private final boolean strict;
  private final PathEvaluation.Environment environment;

  /** A test of two values. */
  private interface PairTest {
    @Nullable Boolean test(JsonItem left, JsonItem right);
  }

  PathConditions(
      PathEvaluation evaluation, boolean strict, PathEvaluation.Environment environment) {
    this.evaluation = evaluation;
    this.strict = strict;
    this.environment = environment;
  }

  @Nullable Boolean test(PathExpression.Condition condition, PathEvaluation.Place place) {
    try {
      return evaluate(condition, place);
    } catch (DatabaseException e) {
      if (JsonPath.isErrorOfValues(e)) {
        return null;
      }
      throw e;
    }
  }

  private @Nullable Boolean evaluate(
      PathExpression.Condition condition, PathEvaluation.Place place) {
    return switch (condition) {
      case PathExpression.Junction junction -> {
        Boolean left = test(junction.left(), place);
        if (left != null && left != junction.and()) {
          yield left;
        }
        Boolean right = test(junction.right(), place);
        yield right != null && right == junction.and() ? left : right;
      }
      case PathExpression.Not not -> {
        Boolean inner = test(not.of(), place);
        yield inner == null ? null : !inner;
      }
      case PathExpression.IsUnknown unknown -> test(unknown.of(), place) == null;
      case PathExpression.Exists exists -> exists(exists.of(), place);
      case PathExpression.Comparison comparison ->
          any(
              comparison.left(),
              comparison.right(),
              place,
              (left, right) -> compare(comparison.operator(), left, right));
      case PathExpression.StartsWith starts ->
          any(
              starts.of(),
              starts.prefix(),
              place,
              (left, right) ->
                  left.isString() && right.isString()
                      ? left.string().startsWith(right.string())
                      : null);
      case PathExpression.Matches matches ->
          any(
              matches.of(),
              new PathExpression.Literal(JsonItem.of(true)),
              place,
              (left, _) ->
                  left.isString()
                      ? matches.pattern().isFoundIn(left.string(), environment.cancellation())
                      : null);
    };
  }

  /** Strict mode looks at all values, since a later one may be an error. */
  private boolean exists(PathExpression path, PathEvaluation.Place place) {
    boolean[] found = {false};
    evaluation.run(
        path,
        place,
        _ -> {
          found[0] = true;
          return strict;
        });
    return found[0];
  }

  /** Whether a test holds for any pair of values; in strict mode one unknown pair decides. */
  private @Nullable Boolean any(
      PathExpression left, PathExpression right, PathEvaluation.Place place, PairTest test) {
    List<JsonItem> lefts = evaluation.unwrapped(left, place);
    List<JsonItem> rights = evaluation.unwrapped(right, place);
    boolean found = false;
    boolean unknown = false;
    for (JsonItem one : lefts) {
      for (JsonItem other : rights) {
        evaluation.step();
        Boolean result = test.test(one, other);
        found |= Boolean.TRUE.equals(result);
        unknown |= result == null;
        if (strict ? unknown : found) {
          return result;
        }
      }
    }
    return unknown ? null : found;
  }

  /** Scalars of one type have an order; null equals nothing but itself. */
  private @Nullable Boolean compare(String operator, JsonItem left, JsonItem right) {
    boolean leftNull = left.first() == 'n';
    boolean rightNull = right.first() == 'n';
    if (leftNull != rightNull) {
      return operator.equals("!=") || operator.equals("<>");
    }
    Integer order = leftNull ? Integer.valueOf(0) : order(left, right);
    if (order == null) {
      return null;
    }
    return switch (operator) {
      case "==", "=" -> order == 0;
      case "!=", "<>" -> order != 0;
      case "<" -> order < 0;
      case "<=" -> order <= 0;
      case ">" -> order > 0;
      default -> order >= 0;
    };
  }

  private @Nullable Integer order(JsonItem left, JsonItem right) {
    if (left.datetime() != null && right.datetime() != null) {
      return left.datetime().compare(right.datetime(), environment.zone());
    }
    if (left.isNumber() && right.isNumber()) {
      return JsonOrder.compareNumbers(left.text(), right.text());
    }
    if (left.isString() && right.isString()) {
      return JsonOrder.compareStrings(left.string(), right.string());
    }
    boolean truths = "tf".indexOf(left.first()) >= 0 && "tf".indexOf(right.first()) >= 0;
    return truths ? Boolean.compare(left.first() == 't', right.first() == 't') : null;
  }
}
