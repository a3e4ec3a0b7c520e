package io.phenixdb.planner.bind.search;

import io.phenixdb.parser.PhenixParser;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.PlanningContext;
import io.phenixdb.planner.bind.macro.NamedArguments;
import io.phenixdb.planner.bind.macro.TableNames;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.syntax.Placeholders;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Label;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.type.TypeKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;

/**
 * {@code TABLE(CONTEXT('t', (SELECT key, score ...), ...))}: the hits of a search with the rows
 * around them, along an order or a graph, as a query. Each row comes once, with its key, the sum of
 * what it gets of the hits' scores, and the steps from the nearest hit. Confined to one call.
 */
public final class HitContext {
  private static final int MOST_STEPS = 100;
  private static final int MOST_HOPS = 10;
  private static final List<String> OF_ORDERS =
      List.of("ORDER_BY", "PARTITION_BY", "BEFORE", "AFTER");
  private static final Set<TypeKind> COUNTING =
      Set.of(TypeKind.TINYINT, TypeKind.SMALLINT, TypeKind.INTEGER, TypeKind.BIGINT);

  private final SqlCall call;
  private final NamedArguments arguments;
  private final TableDefinition table;
  private final List<Integer> key;
  private final Map<String, SqlNode> given = new HashMap<>();

  /** The hits in FROM: {@code h} with the columns {@code k0}, {@code k1}, ... and {@code score}. */
  private final String hits;

  /** Reads a call. */
  public HitContext(SqlCall call, TableNames tables) {
    this.call = call;
    this.arguments =
        new NamedArguments(
            call,
            Set.of("ORDER_BY", "PARTITION_BY", "BEFORE", "AFTER", "GRAPH", "HOPS", "DECAY"),
            "write CONTEXT('table', (SELECT id, score FROM ...), ORDER_BY => 'column', PARTITION_BY"
                + " => 'column', BEFORE => 1, AFTER => 1), or GRAPH => 'graph', HOPS => 1");
    if (arguments.placed().size() != 2 || !arguments.placed().get(1).isA(SqlKind.QUERY)) {
      throw arguments.wrong(call, "takes a table and a query for the hits");
    }
    SqlNode name = arguments.placed().getFirst();
    this.table = tables.keyedTable(arguments.text(name, "the table"), name, "CONTEXT");
    this.key = Objects.requireNonNull(table.primaryKey()).columns();
    SqlNode query = arguments.placed().get(1);
    int scores = tables.columns(CopyingShuttle.copy(query)).size() - key.size();
    if (scores < 0 || scores > 1) {
      throw arguments.invalid(
          query, "takes hits with the primary key of " + table.name() + " and, perhaps, a score");
    }
    String keys = keys(", ", i -> "k" + i);
    this.hits =
        "(SELECT %s, CAST(%s AS DOUBLE) AS score FROM \"$hits\" AS given (%s)) AS h"
            .formatted(keys, scores == 0 ? "1" : "s", scores == 0 ? keys : keys + ", s");
    given.put("$hits", query);
    given.put(
        "$decay",
        Objects.requireNonNullElse(
            arguments.get("DECAY"),
            SqlLiteral.createExactNumeric("0.5", call.getParserPosition())));
  }

  /**
   * The query that the call stands for.
   *
   * @param patterns rewrites the GRAPH_TABLE of a query
   */
  public SqlNode query(PlanningContext context, UnaryOperator<SqlNode> patterns) {
    String graph = arguments.text("GRAPH");
    boolean mixed =
        graph == null
            ? arguments.get("ORDER_BY") == null || arguments.get("HOPS") != null
            : OF_ORDERS.stream().anyMatch(name -> arguments.get(name) != null);
    if (mixed) {
      throw arguments.wrong(call, "goes either along ORDER_BY or along a GRAPH");
    }
    String reached = graph == null ? alongOrder() : alongGraph(graph(graph, context), patterns);
    return Placeholders.filled(
        PhenixParser.parseQuery(
            """
            SELECT %s, SUM(r.score * POWER(CAST("$decay" AS DOUBLE), r.steps)) AS score,
              MIN(r.steps) AS steps
            FROM (%s) AS r WHERE r.k0 IS NOT NULL GROUP BY %s
            """
                .formatted(
                    keys(", ", i -> "r.k" + i + " AS " + keyName(i)),
                    reached,
                    keys(", ", i -> "r.k" + i))),
        given);
  }

  /** Whole numbers are looked up; other values are numbered first, in the partitions with hits. */
  private String alongOrder() {
    List<ColumnDefinition> order = columns("ORDER_BY");
    List<String> partition = columns("PARTITION_BY").stream().map(HitContext::name).toList();
    boolean counts = order.size() == 1 && COUNTING.contains(order.getFirst().type().kind());
    String rows = counts ? tableName() : numbered(order, partition);
    String place = counts ? name(order.getFirst()) : "\"$place\"";
    String steps =
        IntStream.rangeClosed(
                -arguments.number("BEFORE", 1, 0, MOST_STEPS),
                arguments.number("AFTER", 1, 0, MOST_STEPS))
            .mapToObj(step -> "(" + step + ")")
            .collect(Collectors.joining(", "));
    return """
    SELECT %s, h.score, ABS(d.step) AS steps
    FROM %s JOIN %s AS a ON %s CROSS JOIN (VALUES %s) AS d (step)
    LEFT JOIN %s AS n ON n.%s = a.%s + NULLIF(d.step, 0)%s
    """
        .formatted(
            keys(
                ", ",
                i ->
                    "CASE d.step WHEN 0 THEN a.%1$s ELSE n.%1$s END AS k%2$d"
                        .formatted(keyName(i), i)),
            hits,
            rows,
            isHit("a"),
            steps,
            rows,
            place,
            place,
            partition.stream()
                .map(" AND n.%1$s = a.%1$s"::formatted)
                .collect(Collectors.joining()));
  }

  private String numbered(List<ColumnDefinition> order, List<String> partition) {
    List<String> kept = new ArrayList<>(partition);
    IntStream.range(0, key.size()).mapToObj(this::keyName).forEach(kept::add);
    return """
    (SELECT %s, CASE WHEN %s IS NOT NULL THEN ROW_NUMBER() OVER (%s ORDER BY %s, %s) END AS "$place"
     FROM %s AS t WHERE EXISTS (SELECT 1 FROM %s JOIN %s AS a ON %s WHERE TRUE%s))
    """
        .formatted(
            kept.stream().distinct().collect(Collectors.joining(", ")),
            name(order.getFirst()),
            partition.isEmpty() ? "" : "PARTITION BY " + String.join(", ", partition),
            order.stream().map(HitContext::name).collect(Collectors.joining(", ")),
            keys(", ", this::keyName),
            tableName(),
            hits,
            tableName(),
            isHit("a"),
            partition.stream()
                .map(" AND a.%1$s IS NOT DISTINCT FROM t.%1$s"::formatted)
                .collect(Collectors.joining()));
  }

  private List<ColumnDefinition> columns(String argument) {
    String names = arguments.text(argument);
    List<ColumnDefinition> columns = new ArrayList<>();
    for (String name : names == null ? new String[0] : names.split(",", -1)) {
      int ordinal = table.columnOrdinal(name.strip());
      if (ordinal < 0) {
        throw StatementErrors.at(
            arguments.get(argument),
            SqlState.UNDEFINED_COLUMN,
            "table " + table.name() + " has no column \"" + name.strip() + "\"");
      }
      columns.add(table.columns().get(ordinal));
    }
    return columns;
  }

  private PropertyGraphDefinition graph(String name, PlanningContext context) {
    PropertyGraphDefinition graph = context.find(Identifiers.parts(name), context.catalog()::graph);
    if (graph == null) {
      throw StatementErrors.at(
          arguments.get("GRAPH"),
          SqlState.UNDEFINED_OBJECT,
          "property graph \"" + name + "\" does not exist");
    }
    return graph;
  }

  private String alongGraph(PropertyGraphDefinition graph, UnaryOperator<SqlNode> patterns) {
    Label label = label(graph);
    List<String> properties = keyProperties(label);
    String paths =
        """
        SELECT * FROM GRAPH_TABLE (%1$s.%2$s MATCH p = ANY SHORTEST (a IS %3$s)-[]-{0,%4$d}(n IS %3$s)
          COLUMNS (%5$s, PATH_LENGTH(p) AS steps))
        """
            .formatted(
                Identifiers.text(graph.name().schema()),
                Identifiers.text(graph.name().name()),
                Identifiers.text(label.name()),
                arguments.number("HOPS", 1, 1, MOST_HOPS),
                keys(
                    ", ", i -> "a.%1$s AS a%2$d, n.%1$s AS k%2$d".formatted(properties.get(i), i)));
    given.put("$paths", patterns.apply(PhenixParser.parseQuery(paths)));
    return "SELECT %s, h.score, g.steps FROM %s JOIN \"$paths\" AS g ON %s"
        .formatted(keys(", ", i -> "g.k" + i), hits, keys(" AND ", i -> "g.a" + i + " = h.k" + i));
  }

  /** One that the table alone has, and by which its key can be read. */
  private Label label(PropertyGraphDefinition graph) {
    List<String> all =
        graph.vertexTables().stream()
            .flatMap(vertices -> vertices.labels().stream().map(Label::name))
            .toList();
    for (VertexTable vertices : graph.vertexTables()) {
      for (Label label : vertices.labels()) {
        if (vertices.tableId() == table.id()
            && all.indexOf(label.name()) == all.lastIndexOf(label.name())
            && keyProperties(label).size() == key.size()) {
          return label;
        }
      }
    }
    throw StatementErrors.at(
        arguments.get("GRAPH"),
        SqlState.INVALID_OBJECT_DEFINITION,
        "CONTEXT finds no vertices of " + table.name() + " in the graph " + graph.name(),
        "give the table a label of its own there, with its primary key among the properties");
  }

  private List<String> keyProperties(Label label) {
    return key.stream()
        .flatMap(column ->
            label.properties().stream().filter(property -> property.column() == column).limit(1))
        .map(property -> Identifiers.text(property.name()))
        .toList();
  }

  private String isHit(String alias) {
    return keys(" AND ", i -> alias + '.' + keyName(i) + " = h.k" + i);
  }

  /** A text for each column of the key. */
  private String keys(String between, IntFunction<String> text) {
    return IntStream.range(0, key.size()).mapToObj(text).collect(Collectors.joining(between));
  }

  private String keyName(int place) {
    return name(table.columns().get(key.get(place)));
  }

  private static String name(ColumnDefinition column) {
    return Identifiers.text(column.name());
  }

  private String tableName() {
    return Identifiers.text(table.name().schema()) + '.' + Identifiers.text(table.name().name());
  }
}
