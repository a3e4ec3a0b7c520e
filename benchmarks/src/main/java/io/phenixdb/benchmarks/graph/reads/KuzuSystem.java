package io.phenixdb.benchmarks.graph.reads;

import io.phenixdb.benchmarks.graph.KuzuGraph;
import io.phenixdb.benchmarks.graph.reads.Workload.Edge;
import io.phenixdb.benchmarks.graph.reads.Workload.Query;
import io.phenixdb.benchmarks.graph.reads.Workload.Table;
import io.phenixdb.jdbc.spi.Prepared;
import java.nio.file.Path;
import java.sql.SQLTimeoutException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Kuzu, with a node table for each vertex table and a relationship table for each label. */
record KuzuSystem(KuzuGraph graph) implements GraphSystem {
  /** Some recursive patterns start at every vertex, and would take minutes. */
  private static final long LIMIT_MILLIS = 5_000;

  @Override
  public String name() {
    return KuzuGraph.NAME;
  }

  @Override
  public void load(Workload workload, Path folder) {
    graph.useAllCores();
    for (Table table : workload.tables().stream().filter(Table::hasVertices).toList()) {
      graph.execute(
          "CREATE NODE TABLE %s (%s, PRIMARY KEY (id))"
              .formatted(table.name(), declared(table.columns())));
      graph.execute(
          "COPY %s FROM '%s' (header = false)"
              .formatted(table.name(), CsvTables.file(folder, table)));
    }
    workload.edges().forEach(edge -> load(edge, CsvTables.file(folder, edge.table())));
    graph.limitQueries(LIMIT_MILLIS);
  }

  private void load(Edge edge, Path file) {
    List<String> declarations = new ArrayList<>(edge.table().edgeProperties());
    List<String> values =
        new ArrayList<>(List.of(edge.source().column(), edge.destination().column()));
    declarations.forEach(column -> values.add(column.substring(0, column.indexOf(' '))));
    declarations.addFirst(
        "FROM " + edge.source().vertices() + " TO " + edge.destination().vertices());
    graph.execute("CREATE REL TABLE " + edge.label() + " (" + declared(declarations) + ")");
    graph.execute(
        "COPY %s FROM (LOAD WITH HEADERS (%s) FROM '%s' (header = false) WHERE %s IS NOT NULL RETURN %s)"
            .formatted(
                edge.label(),
                declared(edge.table().columns()),
                file,
                edge.destination().column(),
                String.join(", ", values)));
  }

  private static String declared(List<String> columns) {
    return String.join(", ", columns).replace("BIGINT", "INT64").replace("TEXT", "STRING");
  }

  @Override
  public Prepared prepare(Query query) {
    Function<Map<String, Object>, List<String>> prepared = function(query);
    return parameters -> {
      try {
        return prepared.apply(parameters);
      } catch (IllegalStateException e) {
        if (String.valueOf(e.getMessage()).endsWith("Interrupted.")) {
          throw new SQLTimeoutException("over " + LIMIT_MILLIS + " ms", e);
        }
        throw e;
      }
    };
  }

  private Function<Map<String, Object>, List<String>> function(Query query) {
    // Kuzu refuses parameters in the condition of a recursive relationship.
    if (query.cypher().contains("(r, n |")) {
      return parameters ->
          graph.rows(
              Query.PARAMETER
                  .matcher(query.cypher())
                  .replaceAll(match -> String.valueOf(parameters.get(match.group(1)))));
    }
    Set<String> names = Set.copyOf(Query.parameters(query.cypher()));
    Function<Map<String, Object>, List<String>> prepared = graph.prepare(query.cypher());
    return parameters -> {
      Map<String, Object> used = new HashMap<>(parameters);
      used.keySet().retainAll(names);
      return prepared.apply(used);
    };
  }

  @Override
  public void close() {
    graph.close();
  }
}
