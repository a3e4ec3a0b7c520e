package io.phenixdb.executor.monitor.workload;

import io.phenixdb.planner.cache.parameter.ParameterCasts;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.storage.catalog.Dialect;
import io.phenixdb.storage.column.type.DataType;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A {@link StatementSample} in the form of a {@link StatementReport}.
 *
 * @param dialect ignored, but nodes of 0.5.0 require it
 */
record SampleReport(
    String sql,
    List<Value> values,
    String role,
    String privilegesOf,
    String schema,
    List<String> laterSchemas,
    Dialect dialect,
    List<Cast> casts,
    long catalogVersion,
    @Nullable Scope scope) {

  record Value(String text, boolean number) {
    static Value of(Object value) {
      return new Value(
          value.toString(),
          value instanceof Number number && Double.isFinite(number.doubleValue()));
    }

    Object value() {
      return number ? new BigDecimal(text) : text;
    }
  }

  record Cast(int parameter, DataType type) {}

  record Variable(List<String> names, DeclaredType type) {}

  record Table(String name, DeclaredType.Row row) {}

  /** The variables and transition tables of a routine. */
  record Scope(List<Variable> variables, boolean columnsFirst, List<Table> tables) {
    static Scope of(BoundVariables bound) {
      return new Scope(
          bound.types().entrySet().stream()
              .map(each -> new Variable(each.getKey(), each.getValue()))
              .toList(),
          bound.columnsFirst(),
          bound.tables().entrySet().stream()
              .map(each -> new Table(each.getKey(), each.getValue()))
              .toList());
    }

    BoundVariables bound() {
      Map<List<String>, DeclaredType> types = new HashMap<>();
      variables.forEach(each -> types.put(each.names(), each.type()));
      Map<String, DeclaredType.Row> rows = new HashMap<>();
      tables.forEach(each -> rows.put(each.name(), each.row()));
      return new BoundVariables(types, columnsFirst, rows);
    }
  }

  static SampleReport of(StatementSample sample) {
    StatementOrigin origin = sample.origin();
    return new SampleReport(
        sample.sql(),
        sample.values().stream().map(Value::of).toList(),
        origin.role(),
        origin.privilegesOf(),
        origin.schema(),
        origin.laterSchemas(),
        Dialect.POSTGRESQL,
        origin.casts().types().entrySet().stream()
            .map(each -> new Cast(each.getKey(), each.getValue()))
            .toList(),
        origin.catalogVersion(),
        sample.variables() instanceof BoundVariables bound ? Scope.of(bound) : null);
  }

  StatementSample sample() {
    Map<Integer, DataType> types = new HashMap<>();
    casts.forEach(cast -> types.put(cast.parameter(), cast.type()));
    return new StatementSample(
        sql,
        values.stream().map(Value::value).toList(),
        new StatementOrigin(
            role, privilegesOf, schema, laterSchemas, new ParameterCasts(types), catalogVersion),
        scope == null ? null : scope.bound());
  }
}
