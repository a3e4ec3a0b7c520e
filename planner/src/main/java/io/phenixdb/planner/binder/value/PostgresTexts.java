package io.phenixdb.planner.binder.value;

import io.phenixdb.planner.catalog.builtin.ValueFunction;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.ReferenceSqlType;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/**
 * Gives PostgreSQL's clients its texts of the values that the console writes in another way.
 * Stateless.
 */
final class PostgresTexts {
  private static final Set<String> OF_TEXTS = Set.of("CONCAT", "CONCAT_WS", "FORMAT");
  private static final Set<String> OF_JSON =
      Set.of(
          "TO_JSON",
          "TO_JSONB",
          "JSON_ARRAY_OF",
          "JSONB_ARRAY_OF",
          "JSON_OBJECT_OF",
          "JSONB_OBJECT_OF",
          "JSON_BUILD_ARRAY",
          "JSONB_BUILD_ARRAY",
          "JSON_BUILD_OBJECT",
          "JSONB_BUILD_OBJECT");

  private PostgresTexts() {}

  /** Whether the text of a value differs. */
  static boolean differs(Coercion coercion, RexNode value) {
    DataType type = Expressions.typeOf(value);
    return isInterval(type)
        || (Casts.isMoment(type) && coercion.followsDateStyle())
        || type.layout() == Layout.DOUBLE
        || type.kind() == TypeKind.VECTOR
        || type.is(ExtendedKind.VECTOR)
        || type.is(ExtendedKind.HALFVEC)
        || (type.kind() == TypeKind.ARRAY && !ObjectNames.isShownAsText(value.getType()));
  }

  /** The text of a value. */
  static RexNode of(Expressions make, RexNode value) {
    return make.call(ValueFunction.POSTGRES_TEXT, DataType.VARCHAR, value);
  }

  /**
   * A call of a function that writes its arguments, with the client's texts for those that differ.
   */
  static Call written(Coercion coercion, Call call) {
    boolean texts = coercion.dialect().isPostgres() && OF_TEXTS.contains(call.name());
    if (!texts && !OF_JSON.contains(call.name())) {
      return call;
    }
    List<RexNode> arguments = new ArrayList<>(call.arguments());
    // A separator or a format is an ordinary text argument.
    int first = texts && !call.name().equals("CONCAT") ? Math.min(1, arguments.size()) : 0;
    arguments.subList(first, arguments.size()).replaceAll(value -> written(coercion, value, texts));
    return new Call(call.name(), arguments, call.place());
  }

  /** A function writes a BOOLEAN, a CHAR or an INET as a result has it, not as a cast does. */
  private static RexNode written(Coercion coercion, RexNode value, boolean asText) {
    DataType type = Expressions.typeOf(value);
    if (asText
        && (differs(coercion, value)
            || type.kind() == TypeKind.BOOLEAN
            || type.kind() == TypeKind.CHAR
            || type.is(ExtendedKind.INET))) {
      return of(coercion.make(), value);
    }
    if (isInterval(type)) {
      return coercion.convert(value, DataType.VARCHAR);
    }
    return !asText && coercion.dialect().isPostgres() ? forJson(coercion, value) : value;
  }

  /**
   * Turns floating-point numbers into the NUMERIC of their text, which JSON has as 1 and not as
   * 1.0, and object identifiers into names.
   */
  private static RexNode forJson(Coercion coercion, RexNode value) {
    if (value.getType() instanceof ReferenceSqlType && ObjectNames.isShownAsText(value.getType())) {
      return coercion.convert(value, DataType.VARCHAR);
    }
    Expressions make = coercion.make();
    DataType type = Expressions.typeOf(value);
    if (Objects.requireNonNullElse(type.component(), type).layout() == Layout.DOUBLE) {
      return coercion.convert(
          of(make, value),
          type.component() == null ? DataType.NUMERIC : DataType.array(DataType.NUMERIC));
    }
    if (type.row() == null
        || !RexUtil.isDeterministic(value)
        || RexUtil.SubQueryFinder.find(value) != null) {
      return value;
    }
    Rows rows = new Rows(coercion);
    List<RexNode> fields = Objects.requireNonNull(rows.fields(value));
    List<RexNode> converted = fields.stream().map(field -> forJson(coercion, field)).toList();
    if (converted.equals(fields)) {
      return value;
    }
    RexNode row = rows.row(Rows.names(value), converted);
    return value.getType().isNullable()
        ? make.when(make.test(SqlStdOperatorTable.IS_NOT_NULL, value), row)
        : row;
  }

  private static boolean isInterval(DataType type) {
    return Casts.isInterval(type) || type.is(ExtendedKind.INTERVAL);
  }
}
