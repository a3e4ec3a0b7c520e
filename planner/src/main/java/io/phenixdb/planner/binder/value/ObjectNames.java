package io.phenixdb.planner.binder.value;

import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.CatalogFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.Registry;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.ReferenceSqlType;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.logical.type.ZeroBasedSqlType;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/**
 * Conversions between text and the types that PostgreSQL's catalog shows by name: {@code regclass}
 * and its kin, {@code int2vector} and {@code oidvector}. Stateless.
 */
public final class ObjectNames {
  private ObjectNames() {}

  /** Whether values of a type leave a query as text. */
  public static boolean isShownAsText(RelDataType type) {
    return type instanceof ReferenceSqlType || type instanceof ZeroBasedSqlType;
  }

  /** Whether a type is an array of {@code regclass} or its kin, whose elements leave as names. */
  public static boolean hasNamedElements(RelDataType type) {
    return type.getComponentType() instanceof ReferenceSqlType;
  }

  /** The names of the objects in such an array; any other value as it is. */
  public static RexNode withNames(Expressions make, RexNode value) {
    return value.getType().getComponentType() instanceof ReferenceSqlType element
        ? make.call(
            CatalogFunction.OBJECT_NAMES,
            DataType.array(DataType.VARCHAR),
            make.text(element.reference().typeName()),
            value)
        : value;
  }

  /** The name of an object, as a text whose cast to an integer is its OID. */
  static RexNode asName(Coercion coercion, RexNode value, PostgresType type) {
    Expressions make = coercion.make();
    return make.call(
        Registry.SCALARS.named(ReferenceSqlType.NAME_FUNCTION).getFirst().function(),
        DataType.VARCHAR,
        make.text(type.typeName()),
        coercion.convert(value, DataType.VARCHAR));
  }

  /** Whether a value is the result of {@link #asName}. */
  public static boolean isName(RexNode value) {
    return value instanceof RexCall call
        && BuiltinOperator.functionOf(call) instanceof ScalarFunction function
        && function.declaration().names().contains(ReferenceSqlType.NAME_FUNCTION);
  }

  /** The conversion, or null if it is none of these. */
  static @Nullable RexNode converted(
      Coercion coercion, RexNode value, RelDataType target, boolean safe) {
    Expressions make = coercion.make();
    boolean many = hasNamedElements(target);
    PostgresType to =
        ReferenceSqlType.reference(Objects.requireNonNullElse(target.getComponentType(), target));
    DataType given = many ? Expressions.typeOf(value).component() : Expressions.typeOf(value);
    if (to != null && given != null && Casts.isText(given)) {
      return make.call(
          many ? CatalogFunction.OBJECT_OIDS : CatalogFunction.OBJECT_OID,
          make.type(target, true),
          List.of(make.text(to.typeName()), value, make.truth(safe)));
    }
    if (value instanceof RexCall name
        && isName(name)
        && Casts.isInteger(TypeMapping.dataType(target))) {
      return coercion.convert(
          make.call(
              CatalogFunction.OBJECT_OID,
              DataType.BIGINT,
              name.getOperands().get(0),
              name.getOperands().get(1),
              make.truth(safe)),
          target);
    }
    if (!isShownAsText(value.getType()) || !Casts.isText(TypeMapping.dataType(target))) {
      return null;
    }
    PostgresType from = ReferenceSqlType.reference(value.getType());
    RexNode text =
        from == null
            ? make.call(ArrayFunction.ARRAY_TO_STRING, DataType.VARCHAR, value, make.text(" "))
            : make.call(
                CatalogFunction.OBJECT_NAME, DataType.VARCHAR, make.text(from.typeName()), value);
    return coercion.convert(text, target);
  }
}
