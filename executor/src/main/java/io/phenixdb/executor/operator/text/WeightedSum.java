package io.phenixdb.executor.operator.text;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.MatchCombination;
import io.phenixdb.planner.plan.physical.MatchCombination.Score;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * The score of a combined search, with the weights of one run. Its fields are the distinct queries
 * in it. Confined to one thread.
 */
final class WeightedSum {
  private final List<CompiledMatch.Bound> matches;
  private final Function<Expression, @Nullable Object> values;
  private final List<CompiledMatch.Bound> fields = new ArrayList<>();
  private final double[] coefficients;
  private final ToDoubleFunction<double[]> formula;
  private boolean isNull;

  /**
   * Binds a score.
   *
   * @param score null for one that is always 0
   * @param values evaluates a weight
   */
  WeightedSum(
      @Nullable Score score,
      List<CompiledMatch.Bound> matches,
      Function<Expression, @Nullable Object> values) {
    this.matches = matches;
    this.values = values;
    this.coefficients = new double[matches.size()];
    this.formula = score == null ? _ -> 0 : bind(score, 1);
  }

  private ToDoubleFunction<double[]> bind(Score score, double coefficient) {
    return switch (score) {
      case MatchCombination.Relevance relevance -> {
        CompiledMatch.Bound match = matches.get(relevance.match());
        if (!fields.contains(match)) {
          fields.add(match);
        }
        int field = fields.indexOf(match);
        coefficients[field] += coefficient;
        yield scores -> scores[field];
      }
      case MatchCombination.Sum sum -> {
        ToDoubleFunction<double[]> left = bind(sum.left(), coefficient);
        ToDoubleFunction<double[]> right = bind(sum.right(), coefficient);
        yield scores -> {
          double one = left.applyAsDouble(scores);
          double other = right.applyAsDouble(scores);
          return checked(one + other, one, other);
        };
      }
      case MatchCombination.Weighted weighted -> bindWeighted(weighted, coefficient);
    };
  }

  private ToDoubleFunction<double[]> bindWeighted(
      MatchCombination.Weighted weighted, double coefficient) {
    Object value = values.apply(weighted.weight());
    isNull |= value == null;
    double weight = value instanceof Number number ? number.doubleValue() : 1;
    boolean divides = weighted.divides();
    // Terms of both signs may cancel, and then their rounding errors are not small beside the sum.
    double scaled = divides ? coefficient / weight : coefficient * weight;
    ToDoubleFunction<double[]> operand = bind(weighted.score(), weight < 0 ? Double.NaN : scaled);
    return scores -> {
      if (divides && weight == 0) {
        throw Errors.divisionByZero();
      }
      double score = operand.applyAsDouble(scores);
      return checked(divides ? score / weight : score * weight, score, weight);
    };
  }

  private static double checked(double result, double left, double right) {
    if (Double.isInfinite(result) && Double.isFinite(left) && Double.isFinite(right)) {
      throw Errors.resultOutOfRange("a weighted sum of text scores", DataType.DOUBLE);
    }
    return result;
  }

  List<CompiledMatch.Bound> fields() {
    return fields;
  }

  /** Whether a weight is NULL, and so is the sum. */
  boolean isNull() {
    return isNull;
  }

  /**
   * The factor of each field, if the sum is that linear combination but for a tiny relative error.
   * It is not with a weight that is negative, infinite or NaN.
   */
  Optional<double[]> coefficients() {
    double[] factors = Arrays.copyOf(coefficients, fields.size());
    return Arrays.stream(factors).allMatch(Double::isFinite)
        ? Optional.of(factors)
        : Optional.empty();
  }

  /** The sum of the scores of the fields, rounded as its SQL expression is. */
  double of(double[] scores) {
    return formula.applyAsDouble(scores);
  }
}
