package io.phenixdb.executor.operator.json;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.planner.catalog.builtin.JsonFunction;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.storage.column.json.NumberCast;
import io.phenixdb.storage.column.json.PathColumn;
import io.phenixdb.storage.column.json.PathRange;
import io.phenixdb.storage.column.json.ShreddedDocuments;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Numerics;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A condition that bounds the values of paths. It skips blocks by their zone maps, and rows by
 * their stored values. Thread-safe.
 */
sealed interface PathBound {
  /** A bound with a larger exponent would take long to round, and is ignored. */
  int MAX_SCALE = 100;

  /** What it reads. */
  AccessedPaths paths();

  /** What it implies in a run. */
  List<PathRange> ranges(EvaluationContext context);

  /**
   * Clears the bits of rows for which it is certainly not true.
   *
   * @return whether it is true for all that are left
   */
  boolean narrow(ShreddedDocuments documents, long[] mask, EvaluationContext context);

  /** The bounds among some conjuncts. */
  static List<PathBound> among(
      List<Expression> conjuncts, Function<Expression, Evaluator> compiler) {
    return conjuncts.stream().flatMap(each -> Stream.ofNullable(of(each, compiler))).toList();
  }

  private static @Nullable PathBound of(
      Expression condition, Function<Expression, Evaluator> compiler) {
    if (!(condition instanceof Expression.Call call)) {
      return null;
    }
    return switch (call.function()) {
      case JsonFunction.JSON_CONTAINS ->
          DocumentAccess.of(call) instanceof DocumentAccess access
              ? new Containment(AccessedPaths.of(access, compiler))
              : null;
      case LogicOperator.EQUAL -> comparison(call, 0, false, compiler);
      case LogicOperator.LESS -> comparison(call, -1, true, compiler);
      case LogicOperator.LESS_OR_EQUAL -> comparison(call, -1, false, compiler);
      case LogicOperator.GREATER -> comparison(call, 1, true, compiler);
      case LogicOperator.GREATER_OR_EQUAL -> comparison(call, 1, false, compiler);
      default -> null;
    };
  }

  private static @Nullable PathBound comparison(
      Expression.Call call, int side, boolean strict, Function<Expression, Evaluator> compiler) {
    boolean turned = DocumentAccess.isFixed(call.arguments().getFirst());
    Expression value = call.arguments().get(turned ? 1 : 0);
    Expression limit = call.arguments().get(turned ? 0 : 1);
    Expression extracted = value instanceof Expression.Cast cast ? cast.operand() : value;
    if (!DocumentAccess.isFixed(limit)
        || !(DocumentAccess.of(extracted) instanceof DocumentAccess access && access.extracts())) {
      return null;
    }
    AccessedPaths paths = AccessedPaths.of(access, compiler);
    boolean rounds = value.type().equals(DataType.DOUBLE);
    int direction = turned ? -side : side;
    if (NumberCast.of(extracted.type(), value.type()) instanceof NumberCast cast
        && NumberCast.of(DataType.VARCHAR, limit.type()) != null
        && rounds == limit.type().equals(DataType.DOUBLE)) {
      Expression number =
          new Expression.Cast(limit, rounds ? DataType.DOUBLE : DataType.NUMERIC, false);
      return new OfNumbers(paths, cast, direction, strict, compiler.apply(number));
    }
    return Stream.of(extracted, value, limit).allMatch(text -> text.type().equals(DataType.VARCHAR))
        ? new OfTexts(paths, direction, compiler.apply(limit))
        : null;
  }

  /** The range of the numbers that equal one, or null. */
  private static PathRange.@Nullable Numbers equalTo(List<String> path, BigDecimal number) {
    return Math.abs((long) number.scale()) > MAX_SCALE
        ? null
        : new PathRange.Numbers(path, NumberCast.EXACT, number, number, false);
  }

  /** {@code @>}: each string and number in its object must be at the same path. */
  record Containment(AccessedPaths paths) implements PathBound {
    @Override
    public List<PathRange> ranges(EvaluationContext context) {
      return paths.contained(context).entrySet().stream()
          .flatMap(leaf -> Stream.ofNullable(range(leaf.getKey(), leaf.getValue())))
          .toList();
    }

    private static @Nullable PathRange range(List<String> path, @Nullable Object value) {
      return switch (value) {
        case byte[] text -> new PathRange.Texts(path, text, text);
        case BigDecimal number -> equalTo(path, number);
        case null, default -> null;
      };
    }

    @Override
    public boolean narrow(ShreddedDocuments documents, long[] mask, EvaluationContext context) {
      Map<List<String>, @Nullable Object> leaves = paths.contained(context);
      boolean exact = !leaves.isEmpty();
      for (Map.Entry<List<String>, @Nullable Object> leaf : leaves.entrySet()) {
        exact &=
            documents.column(leaf.getKey()) instanceof PathColumn column
                && (leaf.getValue() instanceof byte[] text
                    ? column.keepString(text, mask)
                    : range(leaf.getKey(), leaf.getValue()) instanceof PathRange.Numbers numbers
                        && column.keep(numbers, mask));
      }
      return exact;
    }
  }

  /**
   * A comparison of an extracted text.
   *
   * @param side 1 if the value is at least the limit, -1 if it is at most that, and 0 for both
   */
  record OfTexts(AccessedPaths paths, int side, Evaluator limit) implements PathBound {
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,18}(\\.[0-9]{1,18})?");

    @Override
    public List<PathRange> ranges(EvaluationContext context) {
      List<PathRange> ranges = new ArrayList<>();
      if (AccessedPaths.valueOf(limit, context) instanceof byte[] text) {
        String spelled = new String(text, StandardCharsets.UTF_8);
        for (List<String> path : paths.in(context)) {
          ranges.add(new PathRange.Texts(path, side < 0 ? null : text, side > 0 ? null : text));
          if (side == 0
              && NUMBER.matcher(spelled).matches()
              && equalTo(path, new BigDecimal(spelled)) instanceof PathRange numbers) {
            ranges.add(numbers);
          }
        }
      }
      return ranges;
    }

    @Override
    public boolean narrow(ShreddedDocuments documents, long[] mask, EvaluationContext context) {
      for (PathRange range : ranges(context)) {
        if (range instanceof PathRange.Numbers numbers
            && documents.column(range.path()) instanceof PathColumn column) {
          column.keep(numbers, mask);
        }
      }
      return false;
    }
  }

  /**
   * A comparison of an extracted value that is cast to a number.
   *
   * @param side as for {@link OfTexts}
   * @param limit a NUMERIC, or a DOUBLE if the value is compared as one
   */
  record OfNumbers(AccessedPaths paths, NumberCast cast, int side, boolean strict, Evaluator limit)
      implements PathBound {

    @Override
    public List<PathRange> ranges(EvaluationContext context) {
      BigDecimal bound =
          switch (AccessedPaths.valueOf(limit, context)) {
            case Double number when Double.isFinite(number) -> BigDecimal.valueOf(number);
            case byte[] stored when Numerics.decode(stored) instanceof BigDecimal number -> number;
            case null, default -> null;
          };
      if (bound == null || bound.scale() > MAX_SCALE) {
        return List.of();
      }
      return paths.in(context).stream()
          .<PathRange>map(path ->
              new PathRange.Numbers(
                  path, cast, side < 0 ? null : bound, side > 0 ? null : bound, strict))
          .toList();
    }

    @Override
    public boolean narrow(ShreddedDocuments documents, long[] mask, EvaluationContext context) {
      List<PathRange> ranges = ranges(context);
      return !ranges.isEmpty()
          && ranges.getFirst() instanceof PathRange.Numbers numbers
          && documents.column(numbers.path()) instanceof PathColumn column
          && column.keep(numbers, mask);
    }
  }
}
