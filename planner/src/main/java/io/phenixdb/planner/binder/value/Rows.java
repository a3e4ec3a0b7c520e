package io.phenixdb.planner.binder.value;

import io.phenixdb.planner.catalog.builtin.RowValueFunction;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.type.ReferenceSqlType;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/** Row values: their construction, their fields and tests for NULL. Confined to one statement. */
public final class Rows {
  private final Coercion coercion;
  private final Expressions make;

  /** Rows over a statement's conversions. */
  public Rows(Coercion coercion) {
    this.coercion = coercion;
    this.make = coercion.make();
  }

  /** {@code ROW(...)}: its fields are named f1, f2 and so on. */
  public RexNode row(List<RexNode> values) {
    return row(
        IntStream.rangeClosed(1, values.size()).mapToObj(number -> "f" + number).toList(), values);
  }

  /** A row with named fields. */
  public RexNode row(List<String> names, List<RexNode> values) {
    List<RexNode> typed = values.stream().map(coercion::typed).map(this::named).toList();
    List<RowType.Field> fields =
        IntStream.range(0, typed.size())
            .mapToObj(
                i -> new RowType.Field(names.get(i), TypeMapping.dataType(typed.get(i).getType())))
            .toList();
    return make.call(
        RowValueFunction.ROW, make.type(DataType.of(RowType.of(fields)), false), typed);
  }

  /** A row keeps a {@code regclass} or its kin as its name, as a column does. */
  private RexNode named(RexNode value) {
    return value.getType() instanceof ReferenceSqlType type
        ? ObjectNames.asName(coercion, value, type.reference())
        : value;
  }

  /** The fields of a row value; null for a value of another type. */
  public @Nullable List<RexNode> fields(RexNode row) {
    RowType type = Expressions.typeOf(row).row();
    if (type == null) {
      return null;
    }
    if (BuiltinOperator.functionOf(row) == RowValueFunction.ROW) {
      return ((RexCall) row).getOperands();
    }
    return IntStream.range(0, type.fields().size())
        .mapToObj(i ->
            make.call(
                RowValueFunction.FIELD,
                make.type(type.fields().get(i).type(), true),
                List.of(row, make.integer(i))))
        .toList();
  }

  /** The names of the fields of a row value; none for a value of another type. */
  public static List<String> names(RexNode row) {
    RowType type = Expressions.typeOf(row).row();
    return type == null ? List.of() : type.fields().stream().map(RowType.Field::name).toList();
  }

  /** {@code (row).name}; 42703 if there is no such field, 42809 if the value is no row. */
  public RexNode field(RexNode row, String name, SqlNode place) {
    List<RexNode> fields = fields(row);
    if (fields == null) {
      throw StatementErrors.at(
          place,
          SqlState.WRONG_OBJECT_TYPE,
          "a value of type %s has no field %s: it is not a row"
              .formatted(Expressions.typeName(row), name));
    }
    int position = names(row).indexOf(name);
    if (position < 0) {
      throw StatementErrors.at(
          place, SqlState.UNDEFINED_COLUMN, "the row has no field \"" + name + "\"");
    }
    return fields.get(position);
  }

  /** IS NULL or IS NOT NULL. Of a row either holds only if it holds for all fields. */
  public RexNode nullTest(RexNode value, boolean negated) {
    SqlOperator test = negated ? SqlStdOperatorTable.IS_NOT_NULL : SqlStdOperatorTable.IS_NULL;
    if (BuiltinOperator.functionOf(value) == RowValueFunction.ROW) {
      return make.and(
          ((RexCall) value).getOperands().stream().map(field -> make.test(test, field)).toList());
    }
    return Expressions.typeOf(value).row() == null
        ? make.test(test, coercion.resolved(value))
        : make.call(
            negated ? RowValueFunction.ROW_IS_NOT_NULL : RowValueFunction.ROW_IS_NULL,
            make.type(DataType.BOOLEAN, false),
            List.of(value));
  }
}
