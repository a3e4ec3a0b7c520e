package io.phenixdb.planner.binder.graph;

import io.phenixdb.parser.graph.GraphTable;
import io.phenixdb.parser.time.PastGraph;
import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.rewrite.graph.ElementTables;
import io.phenixdb.planner.rewrite.graph.Names;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;

/**
 * Binds one GRAPH_TABLE: its columns are a select list over the matches that its conditions accept.
 */
public final class PatternBinder {
  private final GraphTable written;
  private final PatternContext context;
  private final PatternScope match;

  private PatternBinder(GraphTable written, PatternContext context) {
    this.written = written;
    this.context = context;
    List<SqlNode> expressions = new ArrayList<>(written.columns);
    expressions.addAll(conditions());
    this.match = PatternScope.ofMatch(context, expressions);
  }

  /** Whether an item of FROM is a pattern. */
  public static boolean isPattern(SqlNode item) {
    return item instanceof GraphTable || item instanceof PastGraph;
  }

  /**
   * The rows of a pattern.
   *
   * @param outer has the items of FROM before it
   * @throws io.phenixdb.storage.error.DatabaseException 42704 for an unknown graph or label, 42703
   *     for an unknown property or variable, 42601 for a pattern against the rules, 0A000 for what
   *     is not supported
   */
  public static BoundQuery bind(
      SqlNode item, Scope outer, ExpressionBinder binder, SelectLists selects) {
    PastGraph past = item instanceof PastGraph moment ? moment : null;
    GraphTable written = past == null ? (GraphTable) item : past.pattern;
    PlanningContext planning = binder.relations().context();
    PropertyGraphDefinition graph = new CatalogNames(planning).graph(written.graph);
    new AccessCheck(planning).requireGraph(graph);
    GraphSource source =
        new GraphSource(
            graph, past == null ? null : past.of(written.graph), item, binder.relations());
    Predicate<String> properties = UsedProperties.of(written);
    ElementTables tables = source.forJoins(properties);
    GraphPattern pattern = new PatternReader(tables, OuterNames.of(written, outer)).read(written);
    boolean searchesEdges =
        SearchedEdges.areBetter(pattern, tables, written.where, source.isIndexed());
    if (!source.isIndexed()
        && !graph.vertexTables().isEmpty()
        && (searchesEdges || pattern.links().stream().anyMatch(link -> link.path() != null))) {
      tables = source.forSearch(properties);
      pattern = new PatternReader(tables, OuterNames.of(written, outer)).read(written);
    }
    return new PatternBinder(
            written, new PatternContext(binder, selects, outer, pattern, tables, searchesEdges))
        .bind();
  }

  private BoundQuery bind() {
    List<SqlNode> items = written.columns.stream().map(PatternBinder::named).toList();
    return context.selects().bind(items, context.outer(), match, this::rows);
  }

  /** The conditions on whole matches. Those inside a quantified part belong to its search. */
  private List<SqlNode> conditions() {
    List<SqlNode> conditions = new ArrayList<>();
    context.pattern().elements().values().stream()
        .filter(ElementVariable::isJoined)
        .forEach(element -> conditions.addAll(element.conditions));
    if (written.where instanceof SqlNode where) {
      conditions.add(where);
    }
    return conditions;
  }

  private Relation rows() {
    ExpressionBinder binder = context.binder();
    Scope scope = match.inside(context.outer());
    List<RexNode> conditions =
        conditions().stream()
            .map(condition -> binder.condition(condition, scope, "WHERE"))
            .toList();
    if (match.values().includeRowValue(binder.algebra().columnsOf(conditions))) {
      throw StatementErrors.at(
          written,
          SqlState.INVALID_COLUMN_REFERENCE,
          "MATCHNUM and the variables of ONE ROW PER can be read only in COLUMNS",
          "filter the rows of GRAPH_TABLE instead");
    }
    MatchRows rows = new MatchRows(context, match, written);
    Relation matches = new Matches(context, written).with(rows.ofMatches());
    return rows.of(
        conditions.isEmpty()
            ? matches
            : binder.algebra().filter(matches, binder.make().and(conditions)));
  }

  /** A column is named after its property or its function. */
  private static SqlNode named(SqlNode item) {
    if (item.getKind() == SqlKind.AS || item instanceof SqlIdentifier) {
      return item;
    }
    if (item instanceof SqlCall call && call.getOperator() instanceof SqlFunction function) {
      return new Names(item.getParserPosition())
          .as(item, function.getName().toLowerCase(Locale.ROOT));
    }
    throw StatementErrors.at(
        item, SqlState.SYNTAX_ERROR, "an expression in COLUMNS needs a name: write AS name");
  }
}
