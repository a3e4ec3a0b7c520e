package io.phenixdb.planner.logical.collation;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.catalog.builtin.CollationFunction;
import io.phenixdb.planner.catalog.builtin.RowValueFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.planner.logical.operator.ExpressionBuilder;
import io.phenixdb.planner.logical.type.PhenixTypeFactory;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/** Makes the expressions that turn texts into their collation keys, and back. */
record Keys(ExpressionBuilder builder) {
  /** The key of a text, or the keys of an array or a row; the value itself for the default. */
  RexNode of(RexNode value, Derivation derivation) {
    Collation collation = derivation.collation();
    if (collation == null) {
      return derivation.isDefault() ? value : ofRow(value, derivation);
    }
    boolean array = value.getType().getComponentType() != null;
    RelDataType type =
        type(
            array ? DataType.array(DataType.CITEXT) : DataType.CITEXT,
            value.getType().isNullable());
    return call(
        array ? CollationFunction.COLLATION_KEYS : CollationFunction.COLLATION_KEY,
        type,
        List.of(
            value,
            builder.makeConstant(
                collation.locale().getBytes(StandardCharsets.UTF_8), type(DataType.VARCHAR, false)),
            builder.makeLiteral(collation.deterministic())));
  }

  private RexNode ofRow(RexNode row, Derivation derivation) {
    List<DataType> types = requireNonNull(TypeMapping.dataType(row.getType()).row()).types();
    List<RexNode> fields = new ArrayList<>();
    for (int i = 0; i < types.size(); i++) {
      RexNode position = builder.makeExactLiteral(BigDecimal.valueOf(i));
      fields.add(
          of(
              call(RowValueFunction.FIELD, type(types.get(i), true), List.of(row, position)),
              derivation.field(i)));
    }
    RowType keyed =
        RowType.ofTypes(
            fields.stream().map(field -> TypeMapping.dataType(field.getType())).toList());
    RelDataType type = type(DataType.of(keyed), row.getType().isNullable());
    RexNode keys = call(RowValueFunction.ROW, type, fields);
    return type.isNullable()
        ? builder.makeCall(
            type,
            SqlStdOperatorTable.CASE,
            List.of(
                builder.makeCall(SqlStdOperatorTable.IS_NULL, row),
                builder.makeNullLiteral(type),
                keys))
        : keys;
  }

  RexNode call(ScalarFunction function, RelDataType type, List<RexNode> operands) {
    return builder.makeCall(type, new BuiltinOperator(function, type), operands);
  }

  /** A value in the type that it had before it became a key. */
  RexNode restored(RexNode value, RelDataType type) {
    return value.getType().equals(type)
        ? value
        : builder.makeCall(type, new ConversionOperator(type, false), List.of(value));
  }

  /** The type of a result that is one of some keys, instead of one of their values. */
  RelDataType typeOfResult(RexNode key, RelDataType result) {
    return builder.getTypeFactory().createTypeWithNullability(key.getType(), result.isNullable());
  }

  private RelDataType type(DataType type, boolean nullable) {
    return ((PhenixTypeFactory) builder.getTypeFactory()).of(type, nullable);
  }

  /** The rows with keys in the place of the fields for which a function gives a collation. */
  RelNode of(RelNode rel, IntFunction<Derivation> collations) {
    return project(
        rel,
        IntStream.range(0, rel.getRowType().getFieldCount())
            .mapToObj(i -> of(builder.makeInputRef(rel, i), collations.apply(i)))
            .toList(),
        rel.getRowType().getFieldNames());
  }

  /** The rows with the fields that they had before some became keys. */
  RelNode restored(RelNode rel, RelDataType rowType) {
    return project(
        rel,
        rowType.getFieldList().stream()
            .map(field -> restored(builder.makeInputRef(rel, field.getIndex()), field.getType()))
            .toList(),
        rowType.getFieldNames());
  }

  /** A projection, or the input where that changes nothing. */
  static RelNode project(RelNode rel, List<RexNode> values, @Nullable List<String> names) {
    return RexUtil.isIdentity(values, rel.getRowType()) ? rel : Plans.project(rel, values, names);
  }
}
