package io.phenixdb.planner.rewrite;

import io.phenixdb.parser.CancelPoint;
import io.phenixdb.parser.expression.FunctionOperator;
import io.phenixdb.parser.expression.MatchFunction;
import io.phenixdb.parser.expression.TiedFetch;
import io.phenixdb.parser.tier.TierOfFunction;
import io.phenixdb.parser.tier.TieredTable;
import io.phenixdb.parser.vector.AccurateFetch;
import io.phenixdb.parser.vector.DistanceFunction;
import io.phenixdb.parser.vector.DistanceMetric;
import io.phenixdb.parser.vector.DistanceOperator;
import io.phenixdb.parser.vector.VectorOperators;
import io.phenixdb.planner.PlanningContext;
import io.phenixdb.planner.catalog.HiddenColumns;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.function.Concatenation;
import io.phenixdb.planner.function.ConversionCall;
import io.phenixdb.planner.function.DateTimeOperators;
import io.phenixdb.planner.function.DistanceCall;
import io.phenixdb.planner.function.DomainCasts;
import io.phenixdb.planner.function.NextValueCall;
import io.phenixdb.planner.function.OpenVectors;
import io.phenixdb.planner.function.Subscript;
import io.phenixdb.planner.function.TierCall;
import io.phenixdb.planner.function.VectorArithmetic;
import io.phenixdb.planner.query.QueryPlanning;
import io.phenixdb.planner.rewrite.call.ArrayLiterals;
import io.phenixdb.planner.rewrite.call.FilteredWindow;
import io.phenixdb.planner.rewrite.call.FunctionSpellings;
import io.phenixdb.planner.rewrite.call.HypotheticalRanks;
import io.phenixdb.planner.rewrite.call.IntervalFunctions;
import io.phenixdb.planner.rewrite.call.IntervalSums;
import io.phenixdb.planner.rewrite.call.MatchConditions;
import io.phenixdb.planner.rewrite.call.MomentWords;
import io.phenixdb.planner.rewrite.call.PercentileLists;
import io.phenixdb.planner.rewrite.call.PreciseLiterals;
import io.phenixdb.planner.rewrite.call.SequenceCalls;
import io.phenixdb.planner.rewrite.call.TextOperators;
import io.phenixdb.planner.rewrite.call.WindowFrames;
import io.phenixdb.planner.routine.FunctionCalls;
import io.phenixdb.planner.syntax.OrderedQueries;
import io.phenixdb.planner.validate.ParameterContext;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPolicy;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.vector.Distance;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUserDefinedTypeNameSpec;
import org.apache.calcite.sql.SqlWindow;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlShuttle;
import org.apache.calcite.sql.validate.SqlValidator;
import org.jspecify.annotations.Nullable;

/**
 * Replaces our syntax by calls that Calcite's validator understands: distances, casts of vectors,
 * TIER_OF, and FETCH with an accuracy. Used for one statement.
 */
public final class SyntaxRewriter extends SqlShuttle {
  /** LIKE with {@code ESCAPE ''}: Calcite wants one character, and this one stands in no text. */
  private static final String NO_ESCAPE = "\uFFFF";

  /** Calls of functions that one call in the statement may lead to. */
  private static final int MAX_EXPANSIONS = 1_000;

  private final SqlValidator types;
  private final PlanningContext context;
  private final SequenceCalls sequences;
  private final TableNames tables;
  private final FunctionCalls functions;
  private final UnaryOperator<SqlNode> patterns;
  private int accuracyPercent;
  private boolean exact;
  private int openCalls;
  private int expansions;

  /**
   * A rewriter.
   *
   * @param types resolves the types of casts
   * @param context where names are looked up
   * @param rowTypes tells the columns of a query
   * @param patterns rewrites the GRAPH_TABLE of a query
   */
  public SyntaxRewriter(
      SqlValidator types,
      PlanningContext context,
      Function<SqlNode, RelDataType> rowTypes,
      UnaryOperator<SqlNode> patterns,
      QueryPlanning queries) {
    this.patterns = patterns;
    this.types = types;
    this.context = context;
    this.sequences = new SequenceCalls(context);
    this.tables = new TableNames(context, rowTypes);
    this.functions = new FunctionCalls(context, tables::columns, queries);
  }

  /**
   * The strictest accuracy that a FETCH of the statement asks for: 100 for EXACT, 0 when none does.
   */
  public int accuracyPercent() {
    return exact ? 100 : accuracyPercent;
  }

  @Override
  public @Nullable SqlNode visit(SqlCall call) {
    SqlCall filled = GapFilling.resolved(call);
    return tables.<@Nullable SqlNode>within(filled, () -> rewritten(filled));
  }

  @Override
  public SqlNode visit(SqlIdentifier name) {
    return DatabaseNames.column(name);
  }

  @Override
  public SqlNode visit(SqlLiteral literal) {
    return PreciseLiterals.of(literal);
  }

  private @Nullable SqlNode rewritten(SqlCall written) {
    CancelPoint.check();
    FunctionDefinition function = functions.find(written);
    if (function != null) {
      return expanded(function, written);
    }
    if (HybridRanks.isCalled(written)) {
      throw HybridRanks.misplaced(written);
    }
    if (CounterSteps.handles(written)) {
      return CounterSteps.of(written).accept(this);
    }
    if (written.getKind() == SqlKind.COLLECTION_TABLE) {
      if (TimeWindows.isCalled(written.operand(0))) {
        return TimeWindows.query(written.operand(0), tables).accept(this);
      }
      if (SimilarRows.isCalled(written.operand(0))) {
        return SimilarRows.query(written.operand(0), tables).accept(this);
      }
      function = functions.find(written.operand(0));
      if (function != null) {
        SqlNode rows = functions.rows(function, written.operand(0));
        return functions.within(function, rows, this);
      }
      if (Forecasts.isCalled(written.operand(0))) {
        return Forecasts.query(written.operand(0)).accept(this);
      }
      if (HitContext.isCalled(written.operand(0))) {
        return new HitContext(written.operand(0), tables).query(context, patterns).accept(this);
      }
    }
    SqlCall call = written;
    if (call instanceof SqlOrderBy orderBy && orderBy.fetch instanceof AccurateFetch fetch) {
      note(fetch);
      call =
          new SqlOrderBy(
              orderBy.getParserPosition(),
              orderBy.query,
              orderBy.orderList,
              orderBy.offset,
              fetch.count());
    }
    if (call instanceof SqlOrderBy orderBy && orderBy.fetch instanceof TiedFetch fetch) {
      call = TiedRows.limited(orderBy, fetch);
    }
    if (call instanceof SqlOrderBy orderBy) {
      requireNumber(orderBy.fetch);
      requireNumber(orderBy.offset);
      if (OrderedQueries.body(orderBy) instanceof SqlSelect select) {
        DatabaseNames.resolve(select);
        NestedLaterals.resolve(select);
        FunctionAliases.resolve(select, orderBy.orderList, tables);
        ItemNames.resolve(select);
        HybridRanks.resolve(select, orderBy.orderList, tables, own -> functions.find(own) != null);
        WholeRows.resolve(select, tables);
        orderBy = withFacts(orderBy, select);
        CountedRows.resolve(select, tables);
        RowValues.resolve(select, tables);
      }
      orderBy = NamedWindows.resolve(orderBy);
      orderBy = OrderExpressions.resolve(orderBy, tables);
      orderBy = MergedColumns.resolve(orderBy, tables);
      orderBy = Groupings.resolve(orderBy, tables);
      FirstOfGroup.resolve(orderBy);
      if (OrderedQueries.body(orderBy) instanceof SqlSelect select) {
        MatchConditions.resolve(select);
      }
      call = orderBy;
    } else if (call instanceof SqlSelect select) {
      DatabaseNames.resolve(select);
      NestedLaterals.resolve(select);
      FunctionAliases.resolve(select, null, tables);
      ItemNames.resolve(select);
      HybridRanks.resolve(select, null, tables, own -> functions.find(own) != null);
      WholeRows.resolve(select, tables);
      RowFacts.resolve(select, null, tables, context.catalog().tierPolicies());
      CountedRows.resolve(select, tables);
      RowValues.resolve(select, tables);
      NamedWindows.resolve(select);
      MergedColumns.resolve(select, tables);
      Groupings.resolve(select, tables);
      FirstOfGroup.resolve(select);
      SelectListRows.resolve(select);
      MatchConditions.resolve(select);
    }
    call = MatchConditions.operands(call);
    if (call instanceof SqlWithItem item) {
      RecursiveQueries.resolve(item, tables);
    }
    if (call instanceof SqlWithItem item && item.columnList == null) {
      List<SqlNode> columns = ColumnAliases.ofValues(item.query);
      item.columnList =
          columns.isEmpty() ? null : new SqlNodeList(columns, item.getParserPosition());
    }
    if (call.getKind() == SqlKind.NEXT_VALUE && call.operand(0) instanceof SqlIdentifier name) {
      return new NextValueCall(sequences.sequence(name)).createCall(call.getParserPosition());
    }
    if (call instanceof SqlJoin join) {
      AsofConditions.resolve(join);
      if (join.getCondition() != null) {
        join.setOperand(5, MatchConditions.condition(join.getCondition()));
      }
    }
    if (call.getOperator() == SqlStdOperatorTable.UNNEST_WITH_ORDINALITY) {
      call = RowSources.numbered(call);
    }
    if (call instanceof TieredTable tiered) {
      tiered.tiers().forEach(SyntaxRewriter::requireTier);
    }
    if (call.getOperator() instanceof TierOfFunction) {
      return tier(call);
    }
    SqlNode visited = super.visit(call);
    return visited instanceof SqlCall rewritten ? replaced(rewritten) : visited;
  }

  /** The body of a function in the place of its call. */
  private @Nullable SqlNode expanded(FunctionDefinition function, SqlCall call) {
    expansions = openCalls == 0 ? 1 : expansions + 1;
    if (expansions > MAX_EXPANSIONS) {
      throw new DatabaseException(
          SqlState.STATEMENT_TOO_COMPLEX,
          "a call of a function expands to more than the limit of "
              + MAX_EXPANSIONS
              + " nested calls");
    }
    openCalls++;
    try {
      return functions.within(function, functions.value(function, call), this);
    } finally {
      openCalls--;
    }
  }

  private SqlNode replaced(SqlCall visited) {
    SqlNode sum = IntervalSums.resolved(visited, this::replaced);
    if (sum != null) {
      return sum;
    }
    if (visited.getKind() == SqlKind.COLLECTION_TABLE) {
      return RowSources.inFrom(visited);
    }
    if (HypotheticalRanks.handles(visited)) {
      return HypotheticalRanks.of(visited);
    }
    if (PercentileLists.handles(visited)) {
      return PercentileLists.of(visited);
    }
    if (visited.getKind() == SqlKind.UNNEST) {
      return RowSources.named(visited);
    }
    if (visited.getKind() == SqlKind.AS) {
      return ColumnAliases.complete(RowSources.renamed(visited), tables);
    }
    if (visited instanceof SqlCase choice) {
      List<SqlNode> results = new ArrayList<>(choice.getThenOperands());
      results.add(choice.getElseOperand());
      results = FunctionSpellings.withTextParameters(results);
      return new SqlCase(
          choice.getParserPosition(),
          choice.getValueOperand(),
          choice.getWhenOperands(),
          new SqlNodeList(
              results.subList(0, results.size() - 1), choice.getThenOperands().getParserPosition()),
          results.getLast());
    }
    if (visited instanceof SqlWindow window) {
      window.getPartitionList().replaceAll(FunctionSpellings::scalar);
      return window;
    }
    SqlCall ofWords = TextOperators.of(visited);
    if (ofWords != null) {
      return ofWords;
    }
    SqlNode resolved = sequences.resolved(visited);
    if (resolved instanceof SqlLiteral || resolved.getKind() == SqlKind.NEXT_VALUE) {
      return resolved;
    }
    if (IntervalFunctions.handles((SqlCall) resolved)) {
      return IntervalFunctions.of((SqlCall) resolved);
    }
    SqlCall call = FunctionSpellings.of((SqlCall) resolved);
    if (OpenVectors.areKnownIn(call)) {
      OpenVectors.adapt(call);
    }
    SqlParserPos position = call.getParserPosition();
    List<SqlNode> operands = call.getOperandList();
    if (call.getOperator() instanceof DistanceOperator operator) {
      DistanceCall distance =
          operator == VectorOperators.COSINE
              ? DistanceCall.cosineOrEqual()
              : DistanceCall.of(distance(operator.metric()));
      return distance.createCall(position, operands);
    }
    if (call.getOperator() instanceof MatchFunction) {
      return MatchConditions.score(call);
    }
    if (call.getOperator() instanceof DistanceFunction function) {
      return DistanceCall.of(distance(function.metric())).createCall(position, operands);
    }
    if (call.getOperator() == SqlStdOperatorTable.PLUS) {
      return VectorArithmetic.PLUS.createCall(position, operands);
    }
    if (call.getOperator() == FunctionOperator.JOINED
        || call.getOperator() == SqlStdOperatorTable.CONCAT) {
      return Concatenation.INSTANCE.createCall(position, operands);
    }
    if (call.getOperator() == SqlStdOperatorTable.ITEM) {
      return Subscript.INSTANCE.createCall(position, operands);
    }
    if (call.getOperator() == SqlStdOperatorTable.MULTIPLY) {
      return VectorArithmetic.TIMES.createCall(position, operands);
    }
    if (call.getKind() == SqlKind.OVER) {
      if (operands.get(1) instanceof SqlIdentifier name) {
        throw NamedWindows.undefined(name);
      }
      return operands.get(0) instanceof SqlCall filter && filter.getKind() == SqlKind.FILTER
          ? FilteredWindow.rewritten(call, filter)
          : WindowFrames.rewritten(call);
    }
    if (call.getKind() == SqlKind.WITHIN_GROUP
        && operands.get(0) instanceof SqlCall mode
        && mode.getOperator().getName().equalsIgnoreCase("MODE")
        && mode.operandCount() == 0
        && operands.get(1) instanceof SqlNodeList order
        && order.size() == 1) {
      SqlNode value =
          order.get(0).getKind() == SqlKind.DESCENDING
              ? ((SqlCall) order.get(0)).operand(0)
              : order.get(0);
      return mode.getOperator().createCall(position, value);
    }
    if (call.getOperator() == SqlStdOperatorTable.DOT) {
      return RowSources.field(call);
    }
    if (call.getOperator() == SqlStdOperatorTable.MINUS) {
      return DateTimeOperators.MINUS.createCall(position, operands);
    }
    if (call.getOperator().getName().equalsIgnoreCase("DATE_TRUNC") && operands.size() == 2) {
      return DateTimeOperators.TRUNCATION.createCall(position, operands);
    }
    if (call.getOperator().getName().equalsIgnoreCase("TIMESTAMPDIFF")
        && operands.size() == 3
        && operands.get(0) instanceof SqlIntervalQualifier unit) {
      return new DateTimeOperators.Difference(unit.getUnit().name())
          .createCall(position, operands.get(1), operands.get(2));
    }
    if (call.getOperator().getName().equalsIgnoreCase("COALESCE")
        && operands.stream().anyMatch(SqlDynamicParam.class::isInstance)) {
      return ParameterContext.coalesce(position, operands);
    }
    if (call.getKind() == SqlKind.LIKE
        && operands.size() == 3
        && operands.get(2) instanceof SqlLiteral escape
        && "".equals(escape.toValue())) {
      SqlNode none = SqlLiteral.createCharString(NO_ESCAPE, escape.getParserPosition());
      return call.getOperator().createCall(position, operands.get(0), operands.get(1), none);
    }
    TypeDefinition domain = domain(call);
    if (domain != null) {
      SqlNode type = ((SqlDataTypeSpec) operands.get(1)).withNullable(true);
      SqlNode plain =
          ConversionCall.handles(((SqlDataTypeSpec) type).deriveType(types))
              ? new ConversionCall((SqlDataTypeSpec) type, false)
                  .createCall(position, operands.get(0))
              : call;
      return DomainCasts.checked(plain, domain, this);
    }
    SqlNode moment = MomentWords.of(call, types);
    if (moment != null) {
      return moment;
    }
    boolean safe = call.getKind() == SqlKind.SAFE_CAST;
    boolean cast = call.getKind() == SqlKind.CAST || safe;
    if (cast && ArrayLiterals.holdsNames(call)) {
      return ArrayLiterals.named(call, this::replaced);
    }
    if (cast && isEmptyArray(operands.get(0))) {
      SqlNode empty = SqlLiteral.createCharString("{}", operands.get(0).getParserPosition());
      return replaced((SqlCall) call.getOperator().createCall(position, empty, operands.get(1)));
    }
    if (cast
        && operands.size() == 2
        && operands.get(1) instanceof SqlDataTypeSpec target
        && (safe
            || ConversionCall.hasAnyDecimal(target)
            || ConversionCall.handles(target.deriveType(types)))) {
      return new ConversionCall(target, safe).createCall(position, operands.get(0));
    }
    return call;
  }

  /** The domain that a cast has for its target, or null. */
  private @Nullable TypeDefinition domain(SqlCall call) {
    TypeDefinition type =
        call.getKind() == SqlKind.CAST
                && call.operandCount() == 2
                && call.operand(1) instanceof SqlDataTypeSpec target
                && target.getTypeNameSpec() instanceof SqlUserDefinedTypeNameSpec
            ? context.findType(target.getTypeName().names)
            : null;
    return type != null && type.isDomain() ? type : null;
  }

  private static boolean isEmptyArray(SqlNode value) {
    return value.getKind() == SqlKind.ARRAY_VALUE_CONSTRUCTOR
        && ((SqlCall) value).operandCount() == 0;
  }

  private SqlOrderBy withFacts(SqlOrderBy ordered, SqlSelect select) {
    List<TierPolicy> policies = context.catalog().tierPolicies();
    SqlNodeList order = RowFacts.resolve(select, ordered.orderList, tables, policies);
    return new SqlOrderBy(
        ordered.getParserPosition(),
        ordered.query,
        order == null ? SqlNodeList.EMPTY : order,
        ordered.offset,
        ordered.fetch);
  }

  /** A parameter of PREPARE that nobody has put a number in the place of. */
  private static void requireNumber(@Nullable SqlNode count) {
    if (count instanceof SqlIdentifier name) {
      throw StatementErrors.at(
          name,
          SqlState.UNDEFINED_PARAMETER,
          "there is no parameter " + name.getSimple() + " outside of PREPARE; write ?");
    }
  }

  private static void requireTier(SqlNode node) {
    String name = ((SqlIdentifier) node).getSimple();
    boolean known =
        Arrays.stream(Tier.values()).anyMatch(tier -> tier.name().equalsIgnoreCase(name));
    if (!known) {
      throw StatementErrors.at(
          node,
          SqlState.UNDEFINED_OBJECT,
          "there is no tier \"" + name + "\"; use HOT, WARM or COLD");
    }
  }

  private static SqlNode tier(SqlCall call) {
    SqlNode operand = call.operand(0);
    if (!(operand instanceof SqlIdentifier table)) {
      throw StatementErrors.at(
          operand, SqlState.SYNTAX_ERROR, "TIER_OF takes the name of a table in FROM");
    }
    SqlIdentifier column = table.plus(HiddenColumns.TIER, table.getParserPosition());
    return TierCall.TIER_OF.createCall(call.getParserPosition(), column);
  }

  private void note(AccurateFetch fetch) {
    exact |= fetch.accuracy() == AccurateFetch.Accuracy.EXACT;
    SqlNode target = fetch.targetPercent();
    if (target instanceof SqlDynamicParam) {
      throw StatementErrors.at(
          target,
          SqlState.FEATURE_NOT_SUPPORTED,
          "TARGET ACCURACY must be a number, a parameter is not supported");
    }
    if (target instanceof SqlLiteral literal) {
      int percent = literal.intValue(false);
      if (percent < 1 || percent > 100) {
        throw StatementErrors.at(
            literal,
            SqlState.INVALID_ARGUMENT,
            "TARGET ACCURACY " + percent + " is not between 1 and 100");
      }
      accuracyPercent = Math.max(accuracyPercent, percent);
    }
  }

  private static Distance distance(DistanceMetric metric) {
    return Distance.valueOf(metric.name());
  }
}
