package io.phenixdb.planner.rewrite.graph;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.as;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.name;
import static java.util.Objects.requireNonNull;
import static org.apache.calcite.sql.parser.SqlParserPos.ZERO;

import io.phenixdb.parser.dml.ConflictClause;
import io.phenixdb.parser.dml.InsertStatement;
import io.phenixdb.parser.graph.EdgeDirection;
import io.phenixdb.parser.graph.EdgePattern;
import io.phenixdb.parser.graph.EntityStatement;
import io.phenixdb.parser.graph.GraphTable;
import io.phenixdb.parser.graph.NodePattern;
import io.phenixdb.parser.graph.PathPattern;
import io.phenixdb.parser.graph.PathPrefix;
import io.phenixdb.parser.graph.Quantifier;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.EdgeEnd;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.catalog.access.TokenLimits;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites OBSERVE as joins, ENTANGLE as an INSERT and TRAVERSE as a path search. The results are
 * planned like any statement, with privileges and row security. Confined to one thread.
 */
public final class EntityStatements {
  private static final int MAX_DEPTH = 100;

  private final EntityStatement statement;
  private final PlanningContext context;
  private final CatalogNames names;

  private EntityStatements(EntityStatement statement, PlanningContext context) {
    this.statement = statement;
    this.context = context;
    this.names = new CatalogNames(context);
  }

  /** The ordinary statement that a short one stands for. */
  public static SqlNode rewrite(EntityStatement statement, PlanningContext context) {
    EntityStatements rewriter = new EntityStatements(statement, context);
    return switch (statement.verb) {
      case OBSERVE -> rewriter.observe();
      case ENTANGLE -> rewriter.entangle();
      case TRAVERSE -> rewriter.traverse();
    };
  }

  private SqlNode observe() {
    TableDefinition table = names.table(statement.target);
    if (table.primaryKey() == null) {
      throw StatementErrors.at(
          statement.target,
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "OBSERVE needs a table with a primary key");
    }
    List<SqlNode> parts = new ArrayList<>();
    parts.add(part(0, null, "self", table, "o", null).build());
    for (TableDefinition child : context.catalog().tables().values()) {
      for (ForeignKeyDefinition key : child.foreignKeys()) {
        TableDefinition parent = table(key.referencedTableId());
        if (child.id() == table.id() && mayRead(parent)) {
          parts.add(
              part(1, key.name(), "out", parent, "n", null)
                  .join(
                      as(name(parent.name()), "n"),
                      equal(
                          columns("n", parent, key.referencedColumns()),
                          columns("o", child, key.columns())))
                  .build());
        }
        if (parent.id() == table.id() && mayRead(child)) {
          parts.add(
              part(1, key.name(), "in", child, "n", null)
                  .join(
                      as(name(child.name()), "n"),
                      equal(
                          columns("n", child, key.columns()),
                          columns("o", parent, key.referencedColumns())))
                  .build());
        }
      }
    }
    for (PropertyGraphDefinition graph : context.catalog().indexedGraphs()) {
      for (int i = 0;
          mayRead(graph.name(), SecuredObject.Kind.GRAPH, graph.id())
              && i < graph.edgeTables().size();
          i++) {
        addNeighbours(table, new EdgeEnd(graph, i, true), parts);
        addNeighbours(table, new EdgeEnd(graph, i, false), parts);
      }
    }
    SqlNode all =
        select(Trees.names(List.of("relation", "direction", "table_name", "probability", "entity")))
            .from(Trees.unionAll(parts), "parts")
            .build();
    return ordered(all, name("place"), likeliestFirst(), name("relation"), name("direction"));
  }

  private void addNeighbours(TableDefinition table, EdgeEnd near, List<SqlNode> parts) {
    PropertyGraphDefinition graph = near.graph();
    EdgeEnd far = new EdgeEnd(graph, near.edgeTable(), !near.isSource());
    EdgeTable edges = graph.edgeTables().get(near.edgeTable());
    TableDefinition edgeRows = table(edges.tableId());
    TableDefinition neighbours = table(vertices(far).tableId());
    if (vertices(near).tableId() == table.id() && mayRead(edgeRows) && mayRead(neighbours)) {
      SqlNode probability =
          edges.isLearned()
              ? new Names(statement.getParserPosition())
                  .probability(graph, near.edgeTable(), "e", context)
              : null;
      parts.add(
          part(
                  1,
                  graph.name().name() + "." + edges.alias(),
                  near.isSource() ? "out" : "in",
                  neighbours,
                  "n",
                  probability)
              .join(
                  as(name(edgeRows.name()), "e"),
                  equal(end("e", edgeRows, near), key("o", vertices(near))))
              .join(
                  as(name(neighbours.name()), "n"),
                  equal(key("n", vertices(far)), end("e", edgeRows, far)))
              .build());
    }
  }

  /** A query of the observed row, under the alias {@code o}, that returns the row of an alias. */
  private SelectBuilder part(
      int place,
      @Nullable String relation,
      String direction,
      TableDefinition returned,
      String alias,
      @Nullable SqlNode probability) {
    TableDefinition table = names.table(statement.target);
    List<SqlNode> members = new ArrayList<>();
    returned
        .visibleColumns()
        .forEach(column ->
            members.addAll(List.of(Trees.text(column.name()), name(alias, column.name()))));
    return select()
        .item(Trees.number(place), "place")
        .item(Trees.cast(Trees.text(relation), DataType.VARCHAR), "relation")
        .item(Trees.cast(Trees.text(direction), DataType.VARCHAR), "direction")
        .item(Trees.cast(Trees.text(returned.name().name()), DataType.VARCHAR), "table_name")
        .item(probability == null ? Trees.nullOf(DataType.DOUBLE) : probability, "probability")
        .item(call("JSON_BUILD_OBJECT", members), "entity")
        .from(name(table.name()), "o")
        .where(
            hasKey(
                columns("o", table, requireNonNull(table.primaryKey()).columns()), statement.key));
  }

  private SqlNode entangle() {
    PropertyGraphDefinition graph = names.graph(statement.target);
    if (graph.unindexed()) {
      throw StatementErrors.unsupported(
          statement.target, "ENTANGLE needs an indexed graph", "insert the edge into its table");
    }
    SqlIdentifier named = statement.edges;
    List<EdgeTable> candidates =
        graph.edgeTables().stream()
            .filter(edges -> named == null || edges.alias().equals(named.getSimple()))
            .toList();
    if (candidates.size() != 1) {
      throw StatementErrors.at(
          statement.target,
          SqlState.UNDEFINED_OBJECT,
          "name an edge table of the graph after USING: one of "
              + graph.edgeTables().stream().map(EdgeTable::alias).toList());
    }
    EdgeTable edges = candidates.getFirst();
    TableDefinition edgeRows = table(edges.tableId());
    VertexTable from = graph.vertexTables().get(edges.sourceVertexTable());
    VertexTable to = graph.vertexTables().get(edges.destinationVertexTable());
    List<SqlNode> keys = Stream.concat(key("a", from).stream(), key("b", to).stream()).toList();
    List<Integer> ends =
        Stream.concat(edges.sourceColumns().stream(), edges.destinationColumns().stream()).toList();
    SqlNode existing =
        select(Trees.number(1))
            .from(name(edgeRows.name()), "e")
            .where(equal(columns("e", edgeRows, ends), keys))
            .build();
    // Both ends may share a column, such as the tenant. Their keys must then agree in it.
    List<Integer> assigned = ends.stream().distinct().toList();
    List<SqlNode> firsts = ends.stream().map(ordinal -> keys.get(ends.indexOf(ordinal))).toList();
    SelectBuilder rows =
        select(assigned.stream().map(ordinal -> keys.get(ends.indexOf(ordinal))).toList())
            .from(name(table(from.tableId()).name()), "a")
            .from(name(table(to.tableId()).name()), "b")
            .where(hasKey(key("a", from), statement.key))
            .where(hasKey(key("b", to), requireNonNull(statement.argument)))
            .where(Trees.not(Trees.apply(SqlStdOperatorTable.EXISTS, existing)));
    if (assigned.size() < ends.size()) {
      rows = rows.where(equal(firsts, keys));
    }
    SqlNodeList columns =
        Trees.list(
            assigned.stream()
                .map(ordinal -> name(edgeRows.columns().get(ordinal).name()))
                .toList());
    // A key over the ends lets one of two concurrent statements insert the edge.
    ConflictClause conflict =
        edgeRows.keys().stream().anyMatch(key -> Set.copyOf(key.columns()).equals(Set.copyOf(ends)))
            ? new ConflictClause(ZERO, columns, null, null, Trees.list(List.of()), null)
            : null;
    return new InsertStatement(
        statement.getParserPosition(),
        name(edgeRows.name()),
        columns,
        rows.build(),
        new InsertStatement.Clauses(null, false, InsertStatement.Overriding.NONE, conflict, null));
  }

  private SqlNode traverse() {
    PropertyGraphDefinition graph = names.graph(statement.target);
    if (graph.vertexTables().size() != 1) {
      throw StatementErrors.unsupported(
          statement.target, "TRAVERSE needs a graph with one vertex table", "use GRAPH_TABLE");
    }
    SqlLiteral depth = (SqlLiteral) requireNonNull(statement.argument);
    BigDecimal hops = depth.getValueAs(BigDecimal.class);
    if (hops.signum() <= 0 || hops.compareTo(BigDecimal.valueOf(MAX_DEPTH)) > 0) {
      throw StatementErrors.at(
          depth, SqlState.INVALID_ARGUMENT, "the depth must be between 1 and " + MAX_DEPTH);
    }
    List<String> key = keyProperties(graph.vertexTables().getFirst());
    boolean learned = graph.learns() && graph.edgeTables().stream().allMatch(EdgeTable::isLearned);
    // The likeliest path has the least sum of negative logarithms.
    SqlNode cost = learned ? negated(call("LN", call("EDGE_PROBABILITY", name("e")))) : null;
    PathPattern path =
        new PathPattern(
            ZERO,
            name("p"),
            new PathPrefix(
                learned ? PathPrefix.Search.ANY_CHEAPEST : PathPrefix.Search.ANY_SHORTEST,
                null,
                PathPrefix.Mode.WALK),
            Trees.list(
                List.of(
                    new NodePattern(
                        ZERO, name("a"), null, hasKey(Trees.columns("a", key), statement.key)),
                    new EdgePattern(
                        ZERO,
                        EdgeDirection.RIGHT,
                        name("e"),
                        null,
                        null,
                        cost,
                        new Quantifier(1, hops.intValue())),
                    new NodePattern(ZERO, name("b"), null, null))));
    List<SqlNode> columns = new ArrayList<>(Trees.aliased(Trees.columns("b", key), key));
    columns.add(as(call("PATH_LENGTH", name("p")), "hops"));
    columns.add(
        as(
            learned
                ? call("EXP", negated(call("TOTAL_COST", name("p"))))
                : Trees.nullOf(DataType.DOUBLE),
            "probability"));
    columns.add(as(call("VERTICES", name("p")), "path"));
    SqlNode elsewhere = Trees.not(equal(Trees.columns("a", key), Trees.columns("b", key)));
    GraphTable search =
        new GraphTable(
            ZERO,
            statement.target,
            Trees.list(List.of(path)),
            elsewhere,
            null,
            Trees.list(columns));
    return ordered(
        select(Trees.star()).from(search, "paths").build(),
        Stream.concat(Stream.of(likeliestFirst(), name("hops")), Trees.names(key).stream())
            .toArray(SqlNode[]::new));
  }

  private List<String> keyProperties(VertexTable vertices) {
    return vertices.keyColumns().stream()
        .map(ordinal ->
            vertices.labels().stream()
                .flatMap(label -> label.properties().stream())
                .filter(property -> property.column() == ordinal)
                .findFirst()
                .orElseThrow(() ->
                    StatementErrors.unsupported(
                        statement.target,
                        "TRAVERSE needs the key of the vertices among their properties",
                        "add it to PROPERTIES"))
                .name())
        .toList();
  }

  private static SqlNode negated(SqlNode value) {
    return Trees.apply(SqlStdOperatorTable.UNARY_MINUS, value);
  }

  private static SqlNode likeliestFirst() {
    return Trees.apply(
        SqlStdOperatorTable.NULLS_LAST, Trees.apply(SqlStdOperatorTable.DESC, name("probability")));
  }

  private static SqlNode ordered(SqlNode query, SqlNode... keys) {
    return new SqlOrderBy(ZERO, query, Trees.list(List.of(keys)), null, null);
  }

  private static SqlNode hasKey(List<SqlNode> columns, SqlNode key) {
    List<SqlNode> values =
        key.getKind() == SqlKind.ROW ? ((SqlCall) key).getOperandList() : List.of(key);
    if (values.size() != columns.size()) {
      throw StatementErrors.at(
          key,
          SqlState.SYNTAX_ERROR,
          "the key has " + columns.size() + " columns, and " + values.size() + " values are given");
    }
    return equal(columns, values);
  }

  private static SqlNode equal(List<SqlNode> left, List<SqlNode> right) {
    return Trees.and(
        IntStream.range(0, left.size())
            .mapToObj(i -> Trees.equal(left.get(i), right.get(i)))
            .toList());
  }

  private static VertexTable vertices(EdgeEnd end) {
    return end.graph().vertexTables().get(end.vertexTable());
  }

  /** The columns by which an edge names the vertex at one end. */
  private List<SqlNode> end(String alias, TableDefinition edges, EdgeEnd end) {
    VertexTable vertices = vertices(end);
    List<SqlNode> values = columns(alias, edges, end.columns());
    return IntStream.range(0, values.size())
        .mapToObj(i ->
            KeyEquality.referring(
                values.get(i),
                edges.columns().get(end.columns().get(i)),
                table(vertices.tableId()).columns().get(vertices.keyColumns().get(i))))
        .toList();
  }

  private List<SqlNode> key(String alias, VertexTable vertices) {
    return columns(alias, table(vertices.tableId()), vertices.keyColumns());
  }

  private static List<SqlNode> columns(
      String alias, TableDefinition table, List<Integer> ordinals) {
    return Trees.columns(
        alias, ordinals.stream().map(ordinal -> table.columns().get(ordinal).name()).toList());
  }

  private TableDefinition table(long id) {
    return requireNonNull(context.catalog().table(id));
  }

  private boolean mayRead(TableDefinition table) {
    TokenLimits token = context.token();
    return mayRead(table.name(), SecuredObject.Kind.TABLE, table.id())
        && (token == null
            || token.allows(Privilege.SELECT, table.name().schema(), table.name().name()));
  }

  private boolean mayRead(QualifiedName name, SecuredObject.Kind kind, long id) {
    AccessControl access = context.catalog().access();
    return access.has(context.user(), Privilege.SELECT, SecuredObject.of(kind, id))
        && access.has(context.user(), Privilege.USAGE, SecuredObject.schema(name.schema()));
  }
}
