package io.phenixdb.planner.binder.search;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.aliased;
import static io.phenixdb.planner.syntax.Trees.and;
import static io.phenixdb.planner.syntax.Trees.apply;
import static io.phenixdb.planner.syntax.Trees.as;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.cast;
import static io.phenixdb.planner.syntax.Trees.columns;
import static io.phenixdb.planner.syntax.Trees.equal;
import static io.phenixdb.planner.syntax.Trees.integers;
import static io.phenixdb.planner.syntax.Trees.isNotNull;
import static io.phenixdb.planner.syntax.Trees.list;
import static io.phenixdb.planner.syntax.Trees.name;
import static io.phenixdb.planner.syntax.Trees.names;
import static io.phenixdb.planner.syntax.Trees.number;
import static io.phenixdb.planner.syntax.Trees.numbered;
import static io.phenixdb.planner.syntax.Trees.over;
import static io.phenixdb.planner.syntax.Trees.pairwise;
import static io.phenixdb.planner.syntax.Trees.plus;
import static io.phenixdb.planner.syntax.Trees.times;
import static io.phenixdb.planner.syntax.Trees.when;

import io.phenixdb.parser.graph.EdgeDirection;
import io.phenixdb.parser.graph.EdgePattern;
import io.phenixdb.parser.graph.GraphTable;
import io.phenixdb.parser.graph.LabelExpression;
import io.phenixdb.parser.graph.NodePattern;
import io.phenixdb.parser.graph.PathPattern;
import io.phenixdb.parser.graph.PathPrefix;
import io.phenixdb.parser.graph.Quantifier;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.binder.macro.NamedArguments;
import io.phenixdb.planner.binder.macro.TableNames;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Label;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code TABLE(CONTEXT('t', (SELECT key, score ...), ...))}: the hits of a search with the rows
 * around them, along an order or a graph, as a query. Each row comes once, with its key, the sum of
 * what it gets of the hits' scores, and the steps from the nearest hit. Confined to one call.
 */
public final class HitContext {
  private static final int MOST_STEPS = 100;
  private static final int MOST_HOPS = 10;
  private static final BigDecimal DEFAULT_DECAY = new BigDecimal("0.5");
  private static final List<String> OF_ORDERS =
      List.of("ORDER_BY", "PARTITION_BY", "BEFORE", "AFTER");
  private static final Set<TypeKind> COUNTING =
      Set.of(TypeKind.TINYINT, TypeKind.SMALLINT, TypeKind.INTEGER, TypeKind.BIGINT);

  private final SqlCall call;
  private final NamedArguments arguments;
  private final TableDefinition table;
  private final List<Integer> key;
  private final List<String> keyNames;

  /** {@code k0}, {@code k1} and so on: the key in the inner queries. */
  private final List<String> innerKeys;

  /** The hits in FROM: {@code h} with the columns {@code k0}, {@code k1}, ... and {@code score}. */
  private final SqlNode hits;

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
    this.keyNames = key.stream().map(column -> table.columns().get(column).name()).toList();
    this.innerKeys = numbered("k", key.size());
    List<String> given = new ArrayList<>(innerKeys);
    if (scores == 1) {
      given.add("s");
    }
    this.hits =
        as(
            select(names(innerKeys))
                .item(cast(scores == 0 ? number(1) : name("s"), DataType.DOUBLE), "score")
                .from(as(query, "given", given))
                .build(),
            "h");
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
    SqlNode reached = graph == null ? alongOrder() : alongGraph(graph(graph, context), patterns);
    SqlNode decay = Objects.requireNonNullElse(arguments.get("DECAY"), number(DEFAULT_DECAY));
    SqlNode share = call("power", cast(decay, DataType.DOUBLE), name("r", "steps"));
    List<SqlNode> keys = columns("r", innerKeys);
    return select(aliased(keys, keyNames))
        .item(call("sum", times(name("r", "score"), share)), "score")
        .item(call("min", name("r", "steps")), "steps")
        .from(reached, "r")
        .where(isNotNull(keys.getFirst()))
        .groupBy(keys)
        .build();
  }

  /** Whole numbers are looked up; other values are numbered first, in the partitions with hits. */
  private SqlNode alongOrder() {
    List<ColumnDefinition> order = listed("ORDER_BY");
    List<String> orderNames = order.stream().map(ColumnDefinition::name).toList();
    List<String> partition = listed("PARTITION_BY").stream().map(ColumnDefinition::name).toList();
    boolean counts = order.size() == 1 && COUNTING.contains(order.getFirst().type().kind());
    SqlNode rows = counts ? name(table.name()) : placed(orderNames, partition);
    String place = counts ? orderNames.getFirst() : "$place";
    SqlNode steps =
        integers(
            -arguments.number("BEFORE", 1, 0, MOST_STEPS),
            arguments.number("AFTER", 1, 0, MOST_STEPS));
    SqlNode step = name("d", "step");
    List<SqlNode> reached =
        keyNames.stream()
            .map(column -> when(equal(step, number(0)), name("a", column), name("n", column)))
            .toList();
    SqlNode isNeighbor =
        and(
            equal(name("n", place), plus(name("a", place), call("nullif", step, number(0)))),
            pairwise(Trees::equal, columns("n", partition), columns("a", partition)));
    return select(aliased(reached, innerKeys))
        .item(name("h", "score"), "score")
        .item(call("abs", step), "steps")
        .from(hits)
        .join(as(rows, "a"), isHit(columns("a", keyNames)))
        .from(as(steps, "d", List.of("step")))
        .leftJoin(as(rows, "n"), isNeighbor)
        .build();
  }

  /** The rows of the partitions with hits, each with its place in the order. */
  private SqlNode placed(List<String> order, List<String> partition) {
    SqlNode hitsOfPartition =
        select(number(1))
            .from(hits)
            .join(as(name(table.name()), "a"), isHit(columns("a", keyNames)))
            .where(pairwise(Trees::same, columns("a", partition), columns("t", partition)))
            .build();
    SqlNode place = over(call("row_number"), names(partition), withKey(order));
    return select(withKey(partition))
        .item(when(isNotNull(name(order.getFirst())), place, null), "$place")
        .from(name(table.name()), "t")
        .where(apply(SqlStdOperatorTable.EXISTS, hitsOfPartition))
        .build();
  }

  private List<SqlNode> withKey(List<String> columns) {
    return names(Stream.concat(columns.stream(), keyNames.stream()).distinct().toList());
  }

  private List<ColumnDefinition> listed(String argument) {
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

  private SqlNode alongGraph(PropertyGraphDefinition graph, UnaryOperator<SqlNode> patterns) {
    Label label = label(graph);
    List<String> properties = keyProperties(label);
    List<String> startKeys = numbered("a", key.size());
    List<SqlNode> shown = new ArrayList<>(aliased(columns("a", properties), startKeys));
    shown.addAll(aliased(columns("n", properties), innerKeys));
    shown.add(as(call("path_length", name("p")), "steps"));
    SqlNode paths =
        new GraphTable(
            call.getParserPosition(),
            name(graph.name()),
            SqlNodeList.of(path(label)),
            null,
            null,
            list(shown));
    return select(columns("g", innerKeys))
        .items(List.of(name("h", "score"), name("g", "steps")))
        .from(hits)
        .join(as(patterns.apply(Selects.all(paths)), "g"), isHit(columns("g", startKeys)))
        .build();
  }

  /** {@code p = ANY SHORTEST (a IS label)-[]-{0,hops}(n IS label)}. */
  private SqlNode path(Label label) {
    SqlParserPos position = call.getParserPosition();
    LabelExpression ofTable = new LabelExpression.Name(label.name(), position);
    Quantifier hops = new Quantifier(0, arguments.number("HOPS", 1, 1, MOST_HOPS));
    return new PathPattern(
        position,
        name("p"),
        new PathPrefix(PathPrefix.Search.ANY_SHORTEST, null, PathPrefix.Mode.WALK),
        SqlNodeList.of(
            new NodePattern(position, name("a"), ofTable, null),
            new EdgePattern(position, EdgeDirection.ANY, null, null, null, null, hops),
            new NodePattern(position, name("n"), ofTable, null)));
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
        .map(property -> property.name())
        .toList();
  }

  private SqlNode isHit(List<SqlNode> keys) {
    return pairwise(Trees::equal, keys, columns("h", innerKeys));
  }
}
