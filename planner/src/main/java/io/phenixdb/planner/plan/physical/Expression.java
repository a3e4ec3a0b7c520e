package io.phenixdb.planner.plan.physical;

import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.runtime.protocol.WireName;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A scalar expression over the columns of an operator's input. Immutable.
 *
 * <p>Constants hold values in their type's layout: {@code Long} (LONG), {@code Double} (DOUBLE),
 * {@code byte[]} (BYTES), {@code float[]} (VECTOR), {@code Object[]} of such values (ARRAY), or
 * null.
 */
public sealed interface Expression {

  /** The type of the result. */
  DataType type();

  /** The value of an input column. */
  @WireName("Column")
  record Column(int index, DataType type) implements Expression {
    public Column {
      type = type.uncollated();
    }
  }

  /** A constant in the layout of its type. */
  @WireName("Constant")
  record Constant(@Nullable Object value, DataType type) implements Expression {
    public Constant {
      type = type.uncollated();
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Constant constant
          && type.equals(constant.type)
          && Objects.deepEquals(value, constant.value); // texts are arrays of bytes
    }

    @Override
    public int hashCode() {
      return 31 * type.hashCode() + Arrays.deepHashCode(new @Nullable Object[] {value});
    }
  }

  /** A statement parameter, counted from 0; a negative index counts from behind the last one. */
  @WireName("Parameter")
  record Parameter(int index, DataType type) implements Expression {
    /** The index that stands for the number of rows that the enclosing top-N wants of a source. */
    public static final int ROW_GOAL = Integer.MIN_VALUE;

    public Parameter {
      type = type.uncollated();
    }
  }

  /**
   * A call of a built-in function. Arguments have the types that the function's documentation asks
   * for; casts are explicit.
   */
  @WireName("Call")
  record Call(ScalarFunction function, List<Expression> arguments, DataType type)
      implements Expression {
    public Call {
      type = type.uncollated();
      arguments = List.copyOf(arguments);
    }
  }

  /**
   * A conversion to another type: 22P02/22003/22001-class errors when the value does not fit.
   *
   * @param safe NULL instead of an error
   */
  @WireName("Cast")
  record Cast(Expression operand, DataType type, boolean safe) implements Expression {
    public Cast {
      type = type.uncollated();
    }
  }

  /**
   * A searched CASE: the result of the first condition that is true; only what is needed is
   * evaluated.
   */
  @WireName("Case")
  record Case(
      List<Expression> conditions, List<Expression> results, Expression otherwise, DataType type)
      implements Expression {
    public Case {
      type = type.uncollated();
      conditions = List.copyOf(conditions);
      results = List.copyOf(results);
    }
  }

  /**
   * {@code operand IN (constants)} over many constants (fewer come as OR); NULL semantics of SQL.
   *
   * @param values constants or parameters of the operand's type
   */
  @WireName("InList")
  record InList(Expression operand, List<Expression> values, boolean negated)
      implements Expression {
    public InList {
      values = List.copyOf(values);
    }

    @Override
    public DataType type() {
      return DataType.BOOLEAN;
    }
  }

  /**
   * The one value of an uncorrelated subquery, evaluated once a statement; NULL when it has no row,
   * 21000 when it has several.
   */
  @WireName("ScalarSubquery")
  record ScalarSubquery(PhysicalPlan plan, DataType type) implements Expression {
    public ScalarSubquery {
      type = type.uncollated();
    }
  }

  /** Whether an uncorrelated subquery has a row, evaluated once a statement. */
  @WireName("ExistsSubquery")
  record ExistsSubquery(PhysicalPlan plan) implements Expression {
    @Override
    public DataType type() {
      return DataType.BOOLEAN;
    }
  }

  /** The next value of a sequence; each row gets its own. */
  @WireName("NextValue")
  record NextValue(long sequenceId, DataType type) implements Expression {}
}
