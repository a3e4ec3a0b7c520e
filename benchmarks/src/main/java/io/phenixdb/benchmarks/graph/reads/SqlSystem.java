package io.phenixdb.benchmarks.graph.reads;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.graph.reads.Workload.Edge;
import io.phenixdb.benchmarks.graph.reads.Workload.End;
import io.phenixdb.benchmarks.graph.reads.Workload.Query;
import io.phenixdb.benchmarks.graph.reads.Workload.Table;
import io.phenixdb.jdbc.spi.Prepared;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.postgresql.PGConnection;

/**
 * PhenixDB with a property graph, or PostgreSQL with an index on each end of the edges. Both have
 * the same tables, primary keys and further indexes.
 *
 * @param patterns whether it is PhenixDB
 */
record SqlSystem(String name, Connection connection, boolean patterns) implements GraphSystem {

  @Override
  public void load(Workload workload, Path folder) throws SQLException, IOException {
    for (Table table : workload.tables()) {
      String key = table.hasVertices() ? ", PRIMARY KEY (id)" : "";
      execute(
          "CREATE TABLE " + table.name() + " (" + String.join(", ", table.columns()) + key + ")");
      copy(table.name(), CsvTables.file(folder, table));
    }
    List<String> indexes = new ArrayList<>(workload.indexes());
    if (patterns) {
      execute(graph(workload));
    } else {
      workload.edges().forEach(edge -> indexes.addAll(indexes(edge)));
    }
    for (String index : indexes) {
      execute("CREATE INDEX ON " + index);
    }
    execute("VACUUM ANALYZE");
    execute("CHECKPOINT");
  }

  private void copy(String table, Path file) throws SQLException, IOException {
    if (patterns) {
      execute("COPY " + table + " FROM '" + file + "' (FORMAT csv, HEADER false)");
      return;
    }
    try (Reader rows = Files.newBufferedReader(file)) {
      connection
          .unwrap(PGConnection.class)
          .getCopyAPI()
          .copyIn("COPY " + table + " FROM STDIN (FORMAT csv)", rows);
    }
  }

  /** With the other end as its second column, an index answers a step without the table. */
  private static List<String> indexes(Edge edge) {
    String source = edge.source().column();
    String destination = edge.destination().column();
    String index = edge.table().name() + " (%s, %s)";
    return edge.table().hasVertices()
        ? List.of(index.formatted(destination, source))
        : List.of(index.formatted(destination, source), index.formatted(source, destination));
  }

  private static String graph(Workload workload) {
    return "CREATE PROPERTY GRAPH g VERTEX TABLES (%s) EDGE TABLES (%s)"
        .formatted(
            workload.tables().stream()
                .filter(Table::hasVertices)
                .map(Table::name)
                .collect(Collectors.joining(", ")),
            workload.edges().stream().map(SqlSystem::edgeTable).collect(Collectors.joining(", ")));
  }

  private static String edgeTable(Edge edge) {
    return "%s AS %s SOURCE %s DESTINATION %s%s"
        .formatted(
            edge.table().name(),
            edge.label(),
            end(edge.source()),
            end(edge.destination()),
            edge.table().hasVertices() ? " NO PROPERTIES" : "");
  }

  private static String end(End end) {
    return "KEY (" + end.column() + ") REFERENCES " + end.vertices();
  }

  private void execute(String sql) throws SQLException {
    SqlEngine.execute(connection, sql);
  }

  @Override
  public Prepared prepare(Query query) throws SQLException {
    String text = patterns ? query.pattern() : query.sql();
    List<String> names = Query.parameters(text);
    PreparedStatement statement =
        connection.prepareStatement(Query.PARAMETER.matcher(text).replaceAll("?"));
    return parameters -> {
      for (int i = 0; i < names.size(); i++) {
        statement.setObject(i + 1, parameters.get(names.get(i)));
      }
      return rows(statement);
    };
  }

  private static List<String> rows(PreparedStatement statement) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (ResultSet result = statement.executeQuery()) {
      int width = result.getMetaData().getColumnCount();
      while (result.next()) {
        StringJoiner row = new StringJoiner("|");
        for (int column = 1; column <= width; column++) {
          row.add(String.valueOf(result.getObject(column)));
        }
        rows.add(row.toString());
      }
    }
    return rows;
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
