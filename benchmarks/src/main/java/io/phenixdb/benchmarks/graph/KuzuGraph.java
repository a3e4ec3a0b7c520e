package io.phenixdb.benchmarks.graph;

import com.kuzudb.Connection;
import com.kuzudb.Database;
import com.kuzudb.FlatTuple;
import com.kuzudb.PreparedStatement;
import com.kuzudb.QueryResult;
import com.kuzudb.Value;
import io.phenixdb.benchmarks.dataset.EdgeList;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Function;

/**
 * A Kuzu database in a folder, used by one thread. Its native library keeps what it has read in a
 * buffer of {@value #BUFFER_BYTES} bytes.
 */
public final class KuzuGraph implements AutoCloseable {
  /** How it is called in tables. */
  public static final String NAME = "Kuzu";

  private static final long BUFFER_BYTES = 2L << 30;
  private static final long MAX_BYTES = 1L << 36;
  private static final long CHECKPOINT_BYTES = 1L << 24;

  private final Path folder;
  private final Database database;
  private final Connection connection;
  private final List<PreparedStatement> statements = new ArrayList<>();

  /** An empty database in an existing folder. */
  public KuzuGraph(Path folder) {
    this.folder = folder;
    this.database =
        new Database(
            folder.resolve("kuzu").toString(),
            BUFFER_BYTES,
            true,
            false,
            MAX_BYTES,
            true,
            CHECKPOINT_BYTES);
    this.connection = new Connection(database);
    connection.setMaxNumThreadForExec(1);
  }

  /** Makes persons who know each other; {@code knows} has no properties. */
  void load(EdgeList graph) throws IOException {
    execute("CREATE NODE TABLE person (id INT32, PRIMARY KEY (id))");
    execute("CREATE REL TABLE knows (FROM person TO person)");
    Path persons = folder.resolve("person.csv");
    try (BufferedWriter out = Files.newBufferedWriter(persons)) {
      for (int vertex = 0; vertex < graph.vertices(); vertex++) {
        out.write(vertex + "\n");
      }
    }
    Path edges = folder.resolve("knows.csv");
    try (BufferedWriter out = Files.newBufferedWriter(edges)) {
      for (int edge = 0; edge < graph.edges(); edge++) {
        out.write(graph.source(edge) + "," + graph.destination(edge) + "\n");
      }
    }
    execute("COPY person FROM '" + persons + "'");
    execute("COPY knows FROM '" + edges + "'");
  }

  /** Runs a statement without a result. */
  public void execute(String cypher) {
    try (QueryResult result = connection.query(cypher)) {
      requireSuccess(cypher, result);
    }
  }

  /** The number that a query returns. */
  long count(String cypher) {
    try (QueryResult result = connection.query(cypher)) {
      requireSuccess(cypher, result);
      Number number = result.getNext().getValue(0).getValue();
      return number.longValue();
    }
  }

  /** Lets a query use all cores instead of one. */
  public void useAllCores() {
    connection.setMaxNumThreadForExec(Runtime.getRuntime().availableProcessors());
  }

  /** Makes a query fail after some time. */
  public void limitQueries(long millis) {
    connection.setQueryTimeout(millis);
  }

  /** A query that takes its parameters and gives its rows, each as the texts of its values. */
  public Function<Map<String, Object>, List<String>> prepare(String cypher) {
    PreparedStatement statement = connection.prepare(cypher);
    statements.add(statement);
    if (!statement.isSuccess()) {
      throw new IllegalStateException(cypher + ": " + statement.getErrorMessage());
    }
    return parameters -> {
      Map<String, Value> values = new HashMap<>();
      parameters.forEach((name, value) -> values.put(name, new Value(value)));
      try (QueryResult result = connection.execute(statement, values)) {
        requireSuccess(cypher, result);
        return rows(result);
      }
    };
  }

  /** The rows of a query, each as the texts of its values. */
  public List<String> rows(String cypher) {
    try (QueryResult result = connection.query(cypher)) {
      requireSuccess(cypher, result);
      return rows(result);
    }
  }

  private static List<String> rows(QueryResult result) {
    List<String> rows = new ArrayList<>();
    while (result.hasNext()) {
      FlatTuple tuple = result.getNext();
      StringJoiner row = new StringJoiner("|");
      for (long column = 0; column < result.getNumColumns(); column++) {
        Object value = tuple.getValue(column).getValue();
        row.add(String.valueOf(value));
      }
      rows.add(row.toString());
    }
    return rows;
  }

  private static void requireSuccess(String cypher, QueryResult result) {
    if (!result.isSuccess()) {
      throw new IllegalStateException(cypher + ": " + result.getErrorMessage());
    }
  }

  @Override
  public void close() {
    statements.forEach(PreparedStatement::close);
    connection.close();
    database.close();
  }
}
