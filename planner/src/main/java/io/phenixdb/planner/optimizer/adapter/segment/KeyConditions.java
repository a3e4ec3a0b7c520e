package io.phenixdb.planner.optimizer.adapter.segment;

import static io.phenixdb.planner.plan.physical.KeyCondition.TRUE;

import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.PatternFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.TextFunction;
import io.phenixdb.planner.optimizer.fact.ValueForms;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Immutability;
import io.phenixdb.planner.plan.physical.KeyCondition;
import io.phenixdb.planner.plan.physical.KeyCondition.Comparison;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.index.key.KeyEncoder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Derives the condition on the columns of an index from a filter over a table's columns. */
record KeyConditions(TableDefinition table, List<Integer> indexColumns) {
  private static final Expression BACKSLASH =
      new Expression.Constant(new byte[] {'\\'}, DataType.VARCHAR);

  /** What a filter implies; {@link KeyCondition#TRUE} when it says nothing about the index. */
  KeyCondition of(Expression filter) {
    return switch (filter) {
      case Expression.Call call -> of(call.function(), call.arguments());
      case Expression.InList list when !list.negated() ->
          or(
              list.values().stream()
                  .map(value -> compare(list.operand(), Comparison.EQUAL, value))
                  .toList());
      case Expression.Column flag -> is(flag, true);
      default -> ofChoice(filter, this::of);
    };
  }

  private KeyCondition of(ScalarFunction function, List<Expression> arguments) {
    return switch (function) {
      case LogicOperator.AND -> and(arguments.stream().map(this::of).toList());
      case LogicOperator.OR ->
          arguments.stream().allMatch(KeyConditions::isConstant)
              ? TRUE
              : or(
                  arguments.stream()
                      .map(part -> isConstant(part) ? new KeyCondition.When(part) : of(part))
                      .toList());
      case LogicOperator.EQUAL -> compare(arguments, Comparison.EQUAL);
      case LogicOperator.LESS -> compare(arguments, Comparison.LESS);
      case LogicOperator.LESS_OR_EQUAL -> compare(arguments, Comparison.LESS_OR_EQUAL);
      case LogicOperator.GREATER -> compare(arguments, Comparison.GREATER);
      case LogicOperator.GREATER_OR_EQUAL -> compare(arguments, Comparison.GREATER_OR_EQUAL);
      case LogicOperator.IS_NULL -> isNull(arguments.getFirst(), false);
      case LogicOperator.IS_NOT_NULL -> isNull(arguments.getFirst(), true);
      case LogicOperator.IS_TRUE -> of(arguments.getFirst());
      case LogicOperator.NOT, LogicOperator.IS_FALSE -> is(arguments.getFirst(), false);
      case PatternFunction.LIKE ->
          startsWith(arguments, arguments.size() > 2 ? arguments.get(2) : BACKSLASH);
      case TextFunction.STARTS_WITH -> startsWith(arguments, null);
      case ArrayFunction.ARRAY_CONTAINS -> anyOf(arguments.get(1), arguments.get(0));
      default -> TRUE;
    };
  }

  /** What holds for a CASE or COALESCE that chooses the same of two branches for all rows. */
  private static KeyCondition ofChoice(
      Expression value, Function<Expression, KeyCondition> ofBranch) {
    if (!(asChoice(value) instanceof Expression.Case choice)) {
      return TRUE;
    }
    Expression test = choice.conditions().getFirst();
    KeyCondition first = ofBranch.apply(choice.results().getFirst());
    KeyCondition second = ofBranch.apply(choice.otherwise());
    return first.equals(TRUE)
        ? or(List.of(new KeyCondition.When(test), second))
        : or(
            List.of(
                first,
                second.equals(TRUE)
                    ? new KeyCondition.When(test(LogicOperator.IS_NOT_TRUE, test))
                    : second));
  }

  private static Expression.@Nullable Case asChoice(Expression value) {
    if (value instanceof Expression.Call call
        && call.function() == LogicOperator.COALESCE
        && call.arguments().size() == 2
        && !isConstant(call)) {
      Expression first = call.arguments().getFirst();
      return asChoice(
          new Expression.Case(
              List.of(test(LogicOperator.IS_NOT_NULL, first)),
              List.of(first),
              call.arguments().getLast(),
              call.type()));
    }
    return value instanceof Expression.Case choice
            && choice.conditions().size() == 1
            && isConstant(choice.conditions().getFirst())
        ? choice
        : null;
  }

  private static Expression test(LogicOperator operator, Expression operand) {
    return new Expression.Call(operator, List.of(operand), DataType.BOOLEAN);
  }

  /** The conjunction, with the parts on earlier columns first. */
  static KeyCondition and(List<KeyCondition> parts) {
    List<KeyCondition> kept = new ArrayList<>();
    for (KeyCondition part : parts) {
      kept.addAll(part instanceof KeyCondition.And and ? and.parts() : List.of(part));
    }
    kept.sort(Comparator.comparingInt(part -> positions(part).nextSetBit(0)));
    return kept.size() == 1 ? kept.getFirst() : new KeyCondition.And(kept);
  }

  static KeyCondition or(List<KeyCondition> parts) {
    return parts.contains(TRUE) ? TRUE : new KeyCondition.Or(parts);
  }

  private KeyCondition is(Expression flag, boolean value) {
    return compare(
        flag, Comparison.EQUAL, new Expression.Constant(value ? 1L : 0L, DataType.BOOLEAN));
  }

  private KeyCondition compare(List<Expression> sides, Comparison comparison) {
    return column(sides.get(0)) != null
        ? compare(sides.get(0), comparison, sides.get(1))
        : compare(sides.get(1), comparison.reversed(), sides.get(0));
  }

  private KeyCondition compare(Expression operand, Comparison comparison, Expression value) {
    Expression.Column column = column(operand);
    if (column == null) {
      return TRUE;
    }
    if (!isConstant(value)) {
      return ofChoice(value, chosen -> compare(operand, comparison, chosen));
    }
    DataType type = column.type();
    // The comparison has cast the value to a common type, perhaps from that of the column.
    Expression plain =
        value instanceof Expression.Cast cast
                && !type.isCharacter()
                && ValueForms.isWidening(cast.operand().type(), cast.type())
                && ValueForms.areAlike(cast.operand().type(), type)
            ? cast.operand()
            : value;
    if (ValueForms.areAlike(plain.type(), type)) {
      return new KeyCondition.Compare(position(column), comparison, plain);
    }
    if (type.kind() == TypeKind.CHAR && value.type().kind() == TypeKind.VARCHAR) {
      return new KeyCondition.Compare(position(column), comparison.inclusive(), value);
    }
    // Rounding keeps the order and leaves the column's own values alone.
    return !type.isCharacter() && ValueForms.isWidening(type, value.type())
        ? new KeyCondition.Compare(
            position(column), comparison.inclusive(), new Expression.Cast(value, type, false))
        : TRUE;
  }

  private KeyCondition isNull(Expression operand, boolean negated) {
    Expression.Column column = column(operand);
    return column == null ? TRUE : new KeyCondition.IsNull(position(column), negated);
  }

  private KeyCondition startsWith(List<Expression> arguments, @Nullable Expression escape) {
    Expression.Column column = column(arguments.getFirst());
    return column != null
            && column.type().isCharacter()
            && isConstant(arguments.get(1))
            && (escape == null || isConstant(escape))
            && !(BACKSLASH.equals(escape) && startsWithWildcard(arguments.get(1)))
        ? new KeyCondition.StartsWith(position(column), arguments.get(1), escape)
        : TRUE;
  }

  private static boolean startsWithWildcard(Expression pattern) {
    return pattern instanceof Expression.Constant(byte[] text, DataType _)
        && text.length > 0
        && (text[0] == '%' || text[0] == '_');
  }

  private KeyCondition anyOf(Expression operand, Expression array) {
    Expression.Column column = column(operand);
    DataType element = array.type().component();
    return column != null
            && element != null
            && isConstant(array)
            && ValueForms.areAlike(element, column.type())
        ? new KeyCondition.AnyOf(position(column), array)
        : TRUE;
  }

  private int position(Expression.Column column) {
    return indexColumns.indexOf(column.index());
  }

  /**
   * The index column that an expression reads, perhaps without its padding or through casts that
   * lose nothing.
   */
  private Expression.@Nullable Column column(Expression expression) {
    return switch (expression) {
      case Expression.Column column
          when position(column) >= 0 && KeyEncoder.preservesOrder(column.type()) ->
          column;
      case Expression.Cast cast when ValueForms.isWidening(cast.operand().type(), cast.type()) ->
          column(cast.operand());
      case Expression.Call trim
          when trim.function() == TextFunction.TRIM_TRAILING
              && trim.arguments().size() == 1
              && trim.arguments().getFirst().type().kind() == TypeKind.CHAR ->
          column(trim.arguments().getFirst());
      default -> null;
    };
  }

  private static boolean isConstant(Expression expression) {
    return Immutability.isSteadyInStatement(expression);
  }

  /** Whether a filter has an OR or a choice with an operand that reads no row. */
  static boolean isOptional(Expression filter) {
    return asChoice(filter) != null
        || Operands.of(filter).stream()
            .anyMatch(part ->
                isOptional(part)
                    || (filter instanceof Expression.Call call
                        && call.function() == LogicOperator.OR
                        && isConstant(part)));
  }

  /** The positions that a condition mentions. */
  static BitSet positions(KeyCondition condition) {
    BitSet positions = new BitSet();
    switch (condition) {
      case KeyCondition.And and -> and.parts().forEach(part -> positions.or(positions(part)));
      case KeyCondition.Or or -> or.parts().forEach(part -> positions.or(positions(part)));
      case KeyCondition.OfColumn one -> positions.set(one.position());
      case KeyCondition.HasTerms _, KeyCondition.Nearest _ -> positions.set(0);
      case KeyCondition.When _ -> {}
    }
    return positions;
  }

  /** Whether a condition limits a column by more than IS NOT NULL. */
  static boolean bounds(KeyCondition condition, int position) {
    return holds(
        condition, position, one -> !(one instanceof KeyCondition.IsNull test && test.negated()));
  }

  /** Whether a condition leaves a column a list of values. */
  static boolean enumerates(KeyCondition condition, int position) {
    return holds(condition, position, one -> isPoint(one) || one instanceof KeyCondition.AnyOf);
  }

  /** Whether a condition leaves a column one value. */
  static boolean fixes(KeyCondition condition, int position) {
    return condition instanceof KeyCondition.And and
        ? and.parts().stream().anyMatch(part -> fixes(part, position))
        : condition instanceof KeyCondition.OfColumn one
            && one.position() == position
            && isPoint(one);
  }

  private static boolean isPoint(KeyCondition.OfColumn condition) {
    return (condition instanceof KeyCondition.Compare compare
            && compare.comparison() == Comparison.EQUAL)
        || (condition instanceof KeyCondition.IsNull test && !test.negated());
  }

  private static boolean holds(
      KeyCondition condition, int position, Predicate<KeyCondition.OfColumn> test) {
    return switch (condition) {
      case KeyCondition.And and -> and.parts().stream().anyMatch(p -> holds(p, position, test));
      case KeyCondition.Or or -> or.parts().stream().allMatch(p -> holds(p, position, test));
      case KeyCondition.OfColumn one -> one.position() == position && test.test(one);
      case KeyCondition.HasTerms _, KeyCondition.Nearest _ -> position == 0;
      case KeyCondition.When _ -> true; // It is expected to be false.
    };
  }
}
