package io.phenixdb.planner.statement.ddl.graph;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.name;
import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.binder.graph.AlgorithmBinder;
import io.phenixdb.planner.logical.lookup.UserFunctionNames;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.Command.TeachEdges;
import io.phenixdb.planner.plan.command.Command.TeachEdges.Action;
import io.phenixdb.planner.rewrite.graph.KeyEquality;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.EdgeEnd;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;

/** Plans the built-in procedures that change what edges have learned. Used for one call. */
public final class EdgeProcedures {
  private static final String REINFORCE = "reinforce_edge";
  private static final String FORGET = "forget_edges";
  private static final String RESTORE = "restore_edge_counts";
  private static final String GRAPH = "graph";
  private static final String SOURCE = "source";
  private static final String DESTINATION = "destination";
  private static final String AMOUNT = "amount";
  private static final String EDGE_TABLE = "edge_table";
  private static final String COUNTS = "counts";
  private static final String EDGE = "$edge";

  private static final Map<String, Signature> SIGNATURES =
      Map.of(
          REINFORCE, new Signature(3, List.of(GRAPH, SOURCE, DESTINATION, AMOUNT, EDGE_TABLE)),
          FORGET, new Signature(1, List.of(GRAPH, SOURCE, DESTINATION, EDGE_TABLE)),
          RESTORE, new Signature(3, List.of(GRAPH, EDGE_TABLE, COUNTS)));

  /** The parameters of a procedure, of which the first ones are required. */
  private record Signature(int required, List<String> parameters) {}

  private final SqlCall call;
  private final DdlScope scope;
  private final String procedure;
  private final Map<String, SqlNode> arguments = new HashMap<>();

  /** Whether a call names one of them. A user's procedure of that name comes first. */
  public static boolean isOne(SqlCall call, DdlScope scope) {
    return SIGNATURES.containsKey(nameOf(call))
        && UserFunctionNames.candidates(call, scope.context()).isEmpty();
  }

  private static String nameOf(SqlCall call) {
    return call.getOperator().getName().toLowerCase(Locale.ROOT);
  }

  /** Matches the arguments of a call with its parameters; 42883 if they do not fit. */
  public EdgeProcedures(SqlCall call, DdlScope scope) {
    this.call = call;
    this.scope = scope;
    this.procedure = nameOf(call);
    Signature signature = requireNonNull(SIGNATURES.get(procedure));
    List<String> parameters = signature.parameters;
    boolean fits = call.operandCount() <= parameters.size();
    for (int i = 0; fits && i < call.operandCount(); i++) {
      SqlNode value = call.operand(i);
      String parameter = parameters.get(i);
      if (value instanceof SqlCall named && named.getKind() == SqlKind.ARGUMENT_ASSIGNMENT) {
        parameter = named.<SqlIdentifier>operand(1).getSimple().toLowerCase(Locale.ROOT);
        value = named.operand(0);
      }
      fits = parameters.contains(parameter) && arguments.put(parameter, value) == null;
    }
    if (!fits || !arguments.keySet().containsAll(parameters.subList(0, signature.required))) {
      throw StatementErrors.at(
          call,
          SqlState.UNDEFINED_FUNCTION,
          "%s takes (%s), of which the first %s are required"
              .formatted(procedure, String.join(", ", parameters), signature.required));
    }
  }

  /** The command, once the user's privileges are checked. */
  public Command plan() {
    PropertyGraphDefinition graph =
        AlgorithmBinder.graph(requireNonNull(arguments.get(GRAPH)), scope.context());
    EdgeEnd end = new EdgeEnd(graph, edgeTable(graph), true);
    TableDefinition edges = table(end.definition().tableId());
    AccessCheck access = new AccessCheck(scope.context());
    access.requireGraph(graph);
    access.require(Privilege.UPDATE, edges);
    if (procedure.equals(RESTORE)) {
      // The counts pass no policy, and tell which edges may be pruned.
      access.requireSuperuser("restore the counts of edges");
      SqlNode piece = Trees.cast(requireNonNull(arguments.get(COUNTS)), DataType.VARBINARY);
      return new TeachEdges(Action.RESTORE, end, scope.queries().query(select(piece).build()));
    }
    SelectBuilder rows =
        select(
                name(EDGE, HiddenColumns.ROW_ID),
                Trees.cast(arguments.getOrDefault(AMOUNT, Trees.number(1)), DataType.DOUBLE))
            .from(scope.queries().toUpdate(edges, EDGE));
    rows =
        withVertex(
            withVertex(rows, end, SOURCE), new EdgeEnd(graph, end.edgeTable(), false), DESTINATION);
    boolean whole = !arguments.containsKey(SOURCE) && !arguments.containsKey(DESTINATION);
    Action action =
        procedure.equals(REINFORCE) ? Action.REINFORCE : whole ? Action.RESET : Action.FORGET;
    return new TeachEdges(action, end, scope.queries().query(rows.build()));
  }

  /**
   * Joins the vertex at one end, so that its policies apply, and compares its key if one is given.
   */
  private SelectBuilder withVertex(SelectBuilder rows, EdgeEnd end, String parameter) {
    TableDefinition edges = table(end.definition().tableId());
    TableDefinition vertices = table(end.vertices().tableId());
    SqlNode given = arguments.get(parameter);
    List<SqlNode> key =
        given == null
            ? List.of()
            : given.getKind() == SqlKind.ROW ? ((SqlCall) given).getOperandList() : List.of(given);
    if (given != null && key.size() != end.columns().size()) {
      throw StatementErrors.at(
          given,
          SqlState.INVALID_ARGUMENT,
          "the key has "
              + end.columns().size()
              + " columns, and "
              + key.size()
              + " values are given");
    }
    String alias = "$" + parameter;
    List<SqlNode> conditions = new ArrayList<>();
    for (int i = 0; i < end.columns().size(); i++) {
      ColumnDefinition own = edges.columns().get(end.columns().get(i));
      ColumnDefinition target = vertices.columns().get(end.targets().get(i));
      conditions.add(
          Trees.equal(
              KeyEquality.referring(name(EDGE, own.name()), own, target),
              name(alias, target.name())));
      if (given != null) {
        conditions.add(Trees.equal(name(alias, target.name()), key.get(i)));
      }
    }
    return rows.join(Trees.as(name(vertices.name()), alias), Trees.and(conditions));
  }

  private int edgeTable(PropertyGraphDefinition graph) {
    SqlNode named = arguments.get(EDGE_TABLE);
    List<String> all =
        graph.edgeTables().stream().map(PropertyGraphDefinition.EdgeTable::alias).toList();
    List<String> learned =
        graph.edgeTables().stream()
            .filter(PropertyGraphDefinition.EdgeTable::isLearned)
            .map(PropertyGraphDefinition.EdgeTable::alias)
            .toList();
    if (learned.isEmpty()) {
      throw StatementErrors.at(
          call,
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "graph " + graph.name() + " has no learned edges",
          "declare an edge table WITH (PROBABILITY LEARNED)");
    }
    String alias =
        named instanceof SqlCharStringLiteral literal
            ? literal.getValueAs(String.class)
            : named == null && learned.size() == 1 ? learned.getFirst() : "";
    if (!learned.contains(alias)) {
      throw StatementErrors.at(
          named == null ? call : named,
          SqlState.UNDEFINED_OBJECT,
          "edge_table must be a string literal that names one of the learned edge tables "
              + learned);
    }
    return all.indexOf(alias);
  }

  private TableDefinition table(long id) {
    return requireNonNull(scope.catalog().table(id));
  }
}
