package io.phenixdb.benchmarks.graph.reads;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A schema and its queries, as a resource describes them. A line has the form {@code KEY: TEXT} or
 * {@code query NAME}, and an indented line continues the one before it.
 *
 * @param indexes further indexes of the SQL systems, as {@code table (columns)}
 */
record Workload(List<Table> tables, List<Edge> edges, List<String> indexes, List<Query> queries) {

  /**
   * A table, which holds vertices if its first column is {@code id}.
   *
   * @param columns each as a name and a type
   */
  record Table(String name, List<String> columns) {
    boolean hasVertices() {
      return columns.getFirst().startsWith("id ");
    }

    /** The columns of an edge table behind its two ends. Vertex tables give edges none. */
    List<String> edgeProperties() {
      return hasVertices() ? List.of() : columns.subList(2, columns.size());
    }
  }

  /** The column of an edge that refers to a vertex table. */
  record End(String column, String vertices) {}

  /** The edges with a label. */
  record Edge(String label, Table table, End source, End destination) {}

  /** A query as SQL with patterns, as plain SQL and as Cypher. A parameter is {@code $name}. */
  record Query(String name, String pattern, String sql, String cypher) {
    static final Pattern PARAMETER = Pattern.compile("\\$([a-z]+)");

    /** The names of the parameters in a text, with repetitions. */
    static List<String> parameters(String text) {
      return PARAMETER.matcher(text).results().map(match -> match.group(1)).toList();
    }
  }

  static Workload read(String resource) throws IOException {
    Map<String, Table> tables = new LinkedHashMap<>();
    List<Edge> edges = new ArrayList<>();
    List<String> indexes = new ArrayList<>();
    List<Query> queries = new ArrayList<>();
    Iterator<String> lines = lines(resource).iterator();
    while (lines.hasNext()) {
      String line = lines.next();
      String[] head = line.split("[ :]", -1);
      switch (head[0]) {
        case "table" ->
            tables.put(head[1], new Table(head[1], List.of(text(line).split(", ", -1))));
        case "edge" -> edges.add(edge(head[1], text(line).split(" ", -1), tables));
        case "index" -> indexes.add(head[1] + " (" + text(line) + ")");
        case "query" ->
            queries.add(
                new Query(head[1], text(lines.next()), text(lines.next()), text(lines.next())));
        default -> throw new IllegalArgumentException(resource + " has the line " + line);
      }
    }
    return new Workload(List.copyOf(tables.values()), edges, indexes, queries);
  }

  private static Edge edge(String label, String[] words, Map<String, Table> tables) {
    return new Edge(
        label,
        Objects.requireNonNull(tables.get(words[0])),
        new End(words[1], words[2]),
        new End(words[3], words[4]));
  }

  private static String text(String line) {
    return line.substring(line.indexOf(':') + 2);
  }

  private static Stream<String> lines(String resource) throws IOException {
    try (InputStream in = Objects.requireNonNull(Workload.class.getResourceAsStream(resource))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .replaceAll("\n +", " ")
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("#"));
    }
  }
}
