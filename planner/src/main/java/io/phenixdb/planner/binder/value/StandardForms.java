package io.phenixdb.planner.binder.value;

import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.catalog.builtin.ValueFunction;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/**
 * Functions with the results that translated definitions keep, where these differ from
 * PostgreSQL's: {@code 100.0}, {@code [a,b]} and {@code 1 02:00:00}. Stateless.
 */
final class StandardForms {
  private static final String PREFIX = "STANDARD_";

  private StandardForms() {}

  static void addTo(Map<String, Form> forms) {
    for (String name : List.of("ROUND", "TRUNC", "TO_CHAR", "ARRAY_TO_STRING", "ARRAY_TO_JSON")) {
      forms.put(PREFIX + name, (functions, call) -> functions.declared(call.renamed(name)));
    }
    forms.put(
        PREFIX + "TYPEOF", (functions, call) -> functions.declared(call.renamed("PG_TYPEOF")));
    forms.put(PREFIX + "TEXTS", Form.of(1, StandardForms::texts));
    forms.put(PREFIX + "JSON", Form.of(1, (functions, call) -> json(functions, call, call.get(0))));
    forms.put(PREFIX + "ROW_TO_JSON", Form.of(1, StandardForms::object));
    forms.put(PREFIX + "INTERVAL", Form.of(2, StandardForms::interval));
  }

  /** An array with the standard text of each element. */
  private static @Nullable RexNode texts(Functions functions, Call call) {
    if (call.type(0).component() == null) {
      return null;
    }
    RelDataType type =
        functions.make().type(PostgresTexts.withInnermost(call.type(0), DataType.VARCHAR), true);
    return functions.make().call(ValueFunction.STANDARD_ELEMENTS, type, call.arguments());
  }

  private static RexNode json(Functions functions, Call call, RexNode value) {
    return functions.declared(
        call.to(
            "TO_JSON",
            Parameters.isAnyInterval(Expressions.typeOf(value))
                ? functions.declared(call.to(PREFIX + "TEXT", value))
                : value));
  }

  /** A row as JSON_BUILD_OBJECT writes its fields. */
  private static @Nullable RexNode object(Functions functions, Call call) {
    Expressions make = functions.make();
    List<RexNode> fields = new Rows(functions.coercion()).fields(call.get(0));
    if (fields == null) {
      return null;
    }
    List<String> names = Rows.names(call.get(0));
    List<RexNode> members =
        IntStream.range(0, fields.size())
            .boxed()
            .flatMap(i -> Stream.of(make.text(names.get(i)), json(functions, call, fields.get(i))))
            .toList();
    return make.when(
        make.test(SqlStdOperatorTable.IS_NOT_NULL, call.get(0)),
        functions.call(new Call("JSON_BUILD_OBJECT", members, call.place())));
  }

  /** An interval as one number of months or of microseconds, in which 24 hours are a day. */
  private static @Nullable RexNode interval(Functions functions, Call call) {
    Expressions make = functions.make();
    RelDataType type =
        switch (call.text(1)) {
          case "MONTH" -> make.type(DataType.INTERVAL_MONTH, false);
          case "DAY" -> IntervalTypes.of(make, true, false);
          case "DAY TO SECOND" -> IntervalTypes.of(make, true, true);
          case "HOUR TO SECOND" -> IntervalTypes.of(make, false, true);
          case null, default -> null;
        };
    return type == null ? null : functions.coercion().cast(call.get(0), type, false, call.place());
  }
}
