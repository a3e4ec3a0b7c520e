package io.phenixdb.planner.binder.value;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/** The casts that are written as a call of the type's name, such as {@code inet(x)}. Stateless. */
final class CastForms {
  private static final List<ExtendedKind> WITHOUT_CONSTRUCTOR =
      List.of(
          ExtendedKind.INET,
          ExtendedKind.CIDR,
          ExtendedKind.MACADDR,
          ExtendedKind.CITEXT,
          ExtendedKind.PG_LSN);

  private static final List<ExtendedKind> FIGURES =
      List.of(
          ExtendedKind.POINT,
          ExtendedKind.BOX,
          ExtendedKind.LSEG,
          ExtendedKind.LINE,
          ExtendedKind.CIRCLE,
          ExtendedKind.POLYGON);

  private CastForms() {}

  static void addTo(Map<String, Form> forms) {
    for (ExtendedKind kind : WITHOUT_CONSTRUCTOR) {
      forms.put(kind.name(), Form.of(1, (functions, call) -> cast(functions, call, kind)));
    }
    Stream.concat(
            FIGURES.stream(),
            Arrays.stream(ExtendedKind.values()).filter(kind -> kind.rangeType() != null))
        .forEach(kind ->
            forms.put(kind.name(), (functions, call) -> besideConstructor(functions, call, kind)));
  }

  /** The call is a cast if its argument is a string literal, a text or a value of the type. */
  private static @Nullable RexNode besideConstructor(
      Functions functions, Call call, ExtendedKind kind) {
    return call.size() == 1
            && (call.type(0).is(kind)
                || call.type(0).isText()
                || Untyped.valueOf(call.get(0)) != null)
        ? cast(functions, call, kind)
        : null;
  }

  private static RexNode cast(Functions functions, Call call, ExtendedKind kind) {
    return functions
        .coercion()
        .cast(call.get(0), functions.make().type(DataType.of(kind), false), false, call.place());
  }
}
