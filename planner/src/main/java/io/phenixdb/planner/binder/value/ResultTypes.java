package io.phenixdb.planner.binder.value;

import static io.phenixdb.planner.binder.value.Expressions.typeOf;

import io.phenixdb.planner.catalog.builtin.ResultType;
import io.phenixdb.planner.catalog.embedding.TextEmbedder;
import io.phenixdb.planner.logical.operator.Overload;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.EnumSqlType;
import io.phenixdb.planner.logical.type.PhenixTypeSystem;
import io.phenixdb.planner.logical.type.VectorSqlType;
import io.phenixdb.planner.logical.type.WiderTypes;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlNode;

/** The type of a call's result, as the declaration of its function says. Used for one call. */
final class ResultTypes {
  private final Expressions make;
  private final String name;
  private final List<RexNode> arguments;
  private final List<RelDataType> types;
  private final SqlNode place;

  private ResultTypes(
      Expressions make,
      String name,
      List<RexNode> arguments,
      List<RelDataType> types,
      SqlNode place) {
    this.make = make;
    this.name = name;
    this.arguments = arguments;
    this.types = types;
    this.place = place;
  }

  /**
   * The type of a call.
   *
   * @param types those of the parameters, with polymorphic ones decided
   */
  static RelDataType of(
      Expressions make,
      Overload<?> overload,
      List<RexNode> arguments,
      List<RelDataType> types,
      SqlNode place) {
    ResultTypes call = new ResultTypes(make, overload.name(), arguments, types, place);
    RelDataType type =
        switch (overload.result()) {
          case ResultType.Fixed fixed -> make.type(fixed.type(), false);
          case ResultType.OfArgument argument -> types.get(argument.index());
          case ResultType.Vector vector -> make.type(call.vector(vector), false);
          case ResultType.Derived derived -> call.derived(derived);
        };
    return make.type(
        type,
        switch (overload.nulls()) {
          case OF_ARGUMENTS -> Expressions.anyNullable(arguments);
          case POSSIBLE -> true;
          case NONE -> false;
        });
  }

  private RelDataType derived(ResultType.Derived derived) {
    if ((derived == ResultType.Derived.SUM || derived == ResultType.Derived.AVERAGE)
        && typeOf(arguments.getFirst()).is(ExtendedKind.NUMERIC)) {
      return type(DataType.NUMERIC);
    }
    return switch (derived) {
      case SUM -> PhenixTypeSystem.INSTANCE.deriveSumType(make.types(), types.getFirst());
      case AVERAGE -> PhenixTypeSystem.INSTANCE.deriveAvgAggType(make.types(), types.getFirst());
      case WIDEST ->
          type(
              arguments.stream()
                  .map(Expressions::typeOf)
                  .reduce((a, b) -> Objects.requireNonNull(WiderTypes.of(a, b)))
                  .orElseThrow());
      case ROUNDED -> type(rounded());
      case QUOTIENT ->
          type(
              arguments.stream().allMatch(argument -> Casts.isInteger(typeOf(argument)))
                  ? DataType.BIGINT
                  : DataType.decimal(DataType.MAX_DECIMAL_PRECISION, 0));
      case COMPUTED_VECTOR ->
          make.types().computed((VectorSqlType) types.getFirst(), (VectorSqlType) types.getLast());
      case ARRAY_OF_FIRST ->
          make.arrayOf(
              Expressions.isFlexible(arguments.getFirst())
                      || typeOf(arguments.getFirst()).kind() == TypeKind.VARCHAR
                  ? type(DataType.VARCHAR)
                  : types.getFirst());
      case POINTS ->
          make.arrayOf(
              type(
                  DataType.of(
                      RowType.of(
                          List.of(
                              new RowType.Field("time", typeOf(arguments.getFirst())),
                              new RowType.Field("value", DataType.DOUBLE))))));
      case LABEL -> enumeration();
      case LABELS -> make.arrayOf(enumeration());
      case EMBEDDING ->
          type(DataType.vector(TextEmbedder.installed().dimension(), VectorElement.FLOAT32));
    };
  }

  private RelDataType type(DataType type) {
    return make.type(type, false);
  }

  /**
   * A DECIMAL keeps its scale down to the digits that are asked for, and may gain a whole digit.
   */
  private DataType rounded() {
    DataType type = typeOf(arguments.getFirst());
    if (type.kind() != TypeKind.DECIMAL || type.scale() == 0) {
      return type;
    }
    int digits = 0;
    if (arguments.size() > 1) {
      digits =
          Literals.inspect(arguments.get(1)) instanceof Number wanted
              ? wanted.intValue()
              : type.scale();
    }
    int scale = Math.clamp(digits, 0, type.scale());
    return DataType.decimal(
        Math.min(DataType.MAX_DECIMAL_PRECISION, type.precision() - type.scale() + 1 + scale),
        scale);
  }

  private DataType vector(ResultType.Vector result) {
    int given = typeOf(arguments.getFirst()).precision();
    int dimension = given + result.addedComponents();
    if (dimension < 1 || dimension > DataType.MAX_VECTOR_DIMENSION) {
      throw StatementErrors.at(
          place,
          SqlState.DATA_EXCEPTION,
          "%s of a vector of %s dimensions would have %s; a vector has 1 to %s"
              .formatted(name, given, dimension, DataType.MAX_VECTOR_DIMENSION));
    }
    return DataType.vector(dimension, result.element());
  }

  private RelDataType enumeration() {
    if (!(types.getFirst() instanceof EnumSqlType)) {
      throw StatementErrors.at(
          place,
          SqlState.UNDEFINED_FUNCTION,
          name + " takes a value of an enumeration",
          "write NULL::name for its type alone");
    }
    return types.getFirst();
  }
}
