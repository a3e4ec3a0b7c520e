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
  private static final long PG_CATALOG_OID = 11;
  private static final long SUPERUSER_OID = 10;
  private static final long INTERNAL_LANGUAGE_OID = 12;

  private JavaFunctionRows() {}

  static void addTo(CatalogRows rows, List<RegisteredFunction> functions) {
    NamedIds ids = new NamedIds();
    for (RegisteredFunction function : functions) {
      List<Long> types = function.parameters().types().stream().map(PostgresType::oid).toList();
      boolean table = function.kind() == RegisteredFunction.Kind.TABLE;
      DataType result = LinkedFunction.of(function).valueType();
      rows.add(
          "oid",
          ids.of(ObjectIds.FIRST_OWN, function.signature()),
          "proname",
          function.name(),
          "pronamespace",
          PG_CATALOG_OID,
          "proowner",
          SUPERUSER_OID,
          "prolang",
          INTERNAL_LANGUAGE_OID,
          "procost",
          100,
          "prorows",
          table ? 1000 : 0,
          "provariadic",
          function.parameters().variadic() ? types.getLast() : 0L,
          "prokind",
          function.kind() == RegisteredFunction.Kind.AGGREGATE ? 'a' : 'f',
          "proisstrict",
          function.strict(),
          "proretset",
          table,
          "provolatile",
          function.isSteadyFor(Stability.IMMUTABLE)
              ? 'i'
              : function.isSteadyFor(Stability.STATEMENT) ? 's' : 'v',
          "proparallel",
          function.hasEffect() ? 'u' : 's',
          "pronargs",
          types.size(),
          "prorettype",
          result.row() == null ? PostgresType.oid(result) : PostgresType.RECORD.oid(),
          "proargtypes",
          types,
          "prosrc",
          function.signature());
    }
  }
}
