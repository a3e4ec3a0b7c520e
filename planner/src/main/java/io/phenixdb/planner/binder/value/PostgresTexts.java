package io.phenixdb.planner.binder.value;

import io.phenixdb.planner.catalog.builtin.Parameters;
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
          "JSONB_BUILD_OBJECT",
          "ARRAY_TO_JSON",
          "JSON_ARRAY_WITHOUT_NULLS",
          "JSON_OBJECT_WITHOUT_NULLS");

  private PostgresTexts() {}

  /** Whether the text of a value differs. */
  static boolean differs(Coercion coercion, RexNode value) {
    DataType type = Expressions.typeOf(value);
    return differs(coercion, type)
        || (type.kind() == TypeKind.ARRAY && !ObjectNames.isShownAsText(value.getType()));
  }

  private static boolean differs(Coercion coercion, DataType scalar) {
    return Parameters.isAnyInterval(scalar)
        || (Casts.isMoment(scalar) && coercion.followsDateStyle())
        || scalar.layout() == Layout.DOUBLE
        || scalar.kind() == TypeKind.VECTOR
        || scalar.is(ExtendedKind.VECTOR)
        || scalar.is(ExtendedKind.HALFVEC);
  }

  /** Whether a cast makes texts of the elements of an array, and these differ. */
  static boolean elementsDiffer(Coercion coercion, DataType from, DataType to) {
    return from.component() != null
        && to.component() != null
        && Casts.isText(innermost(to))
        && differs(coercion, innermost(from));
  }

  /** An array with the text of each element. */
  static RexNode ofElements(Coercion coercion, RexNode array) {
    return coercion.convert(
        of(coercion.make(), array), withInnermost(Expressions.typeOf(array), DataType.VARCHAR));
  }

  /** The text of a value. */
  static RexNode of(Expressions make, RexNode value) {
    return make.call(ValueFunction.POSTGRES_TEXT, DataType.VARCHAR, value);
  }

  /**
   * A call of a function that writes its arguments, with the client's texts for those that differ.
   */
  static Call written(Coercion coercion, Call given) {
    Call call = OF_TEXTS.contains(given.name()) ? withObjectNames(coercion, given) : given;
    boolean texts = OF_TEXTS.contains(call.name());
    if (call.name().equals("ARRAY_TO_STRING") && call.size() > 0) {
      call =
          ObjectNames.hasNamedElements(call.get(0).getType())
              ? withObjectNames(coercion, call)
              : call;
      return joined(coercion, call);
    }
    boolean json = OF_JSON.contains(call.name());
    if (!texts && !json) {
      return call;
    }
    List<RexNode> arguments = new ArrayList<>(call.arguments());
    // A separator or a format is an ordinary text argument.
    int first = texts && !call.name().equals("CONCAT") ? Math.min(1, arguments.size()) : 0;
    arguments.subList(first, arguments.size()).replaceAll(value -> written(coercion, value, texts));
    return new Call(call.name(), arguments, call.place());
  }

  /** In every dialect, an object identifier is written as its name. */
  private static Call withObjectNames(Coercion coercion, Call call) {
    List<RexNode> arguments = new ArrayList<>(call.arguments());
    arguments.replaceAll(value ->
        ObjectNames.isShownAsText(value.getType())
            ? coercion.convert(value, DataType.VARCHAR)
            : ObjectNames.withNames(coercion.make(), value));
    return new Call(call.name(), arguments, call.place());
  }

  private static Call joined(Coercion coercion, Call call) {
    DataType element = innermost(call.type(0));
    if (call.type(0).component() == null
        || !(differs(coercion, element) || element.kind() == TypeKind.BOOLEAN)) {
      return call;
    }
    List<RexNode> arguments = new ArrayList<>(call.arguments());
    arguments.set(0, ofElements(coercion, call.get(0)));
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
    if (Parameters.isAnyInterval(type)) {
      return coercion.convert(value, DataType.VARCHAR);
    }
    return asText ? value : forJson(coercion, value);
  }

  /**
   * Turns floating-point numbers into the NUMERIC of their text, which JSON has as 1 and not as
   * 1.0, narrow intervals into an INTERVAL, and object identifiers into names.
   */
  private static RexNode forJson(Coercion coercion, RexNode value) {
    if (ObjectNames.hasNamedElements(value.getType())) {
      return ObjectNames.withNames(coercion.make(), value);
    }
    if (value.getType() instanceof ReferenceSqlType && ObjectNames.isShownAsText(value.getType())) {
      return coercion.convert(value, DataType.VARCHAR);
    }
    Expressions make = coercion.make();
    DataType type = Expressions.typeOf(value);
    DataType element = innermost(type);
    if (element.layout() == Layout.DOUBLE) {
      return coercion.convert(of(make, value), withInnermost(type, DataType.NUMERIC));
    }
    if (Casts.isInterval(element)) {
      return coercion.convert(value, withInnermost(type, DataType.INTERVAL));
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

  private static DataType innermost(DataType type) {
    return type.component() instanceof DataType element ? innermost(element) : type;
  }

  static DataType withInnermost(DataType type, DataType other) {
    return type.component() instanceof DataType element
        ? DataType.array(withInnermost(element, other))
        : other;
  }
}
