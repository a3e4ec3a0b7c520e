package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.function.registered.LinkedFunction;
import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.planner.catalog.builtin.Stability;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;

/**
 * The rows of pg_proc for registered Java functions. They are in pg_catalog, because no dump can
 * contain them. Stateless.
 */
final class JavaFunctionRows {
  private JavaFunctionRows() {}

  static void addTo(CatalogRows rows, List<RegisteredFunction> functions) {
    NamedIds ids = new NamedIds();
    for (RegisteredFunction function : functions) {
      List<Long> types = function.parameters().types().stream().map(PostgresType::oid).toList();
      DataType result = LinkedFunction.of(function).valueType();
      BuiltInFunctions.Signature signature =
          new BuiltInFunctions.Signature(
              function.name(),
              function.kind() == RegisteredFunction.Kind.AGGREGATE ? 'a' : 'f',
              types,
              function.parameters().variadic(),
              result.row() == null ? PostgresType.oid(result) : PostgresType.RECORD.oid(),
              function.kind() == RegisteredFunction.Kind.TABLE,
              function.strict(),
              function.isSteadyFor(Stability.IMMUTABLE)
                  ? 'i'
                  : function.isSteadyFor(Stability.STATEMENT) ? 's' : 'v');
      long oid = ids.of(ObjectIds.FIRST_OWN, function.signature());
      signature.addTo(rows, oid, 100, !function.hasEffect(), function.signature());
    }
  }
}
