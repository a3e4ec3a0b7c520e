package io.phenixdb.planner.binder.expression;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.expression.MatchFunction;
import io.phenixdb.parser.vector.DistanceFunction;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.scope.Source;
import io.phenixdb.planner.binder.value.Call;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.binder.value.Untyped;
import io.phenixdb.planner.catalog.builtin.SearchFunction;
import io.phenixdb.planner.catalog.builtin.SessionFunction;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.operator.ProbabilityCall;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.logical.type.ReferenceSqlType;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.rewrite.routine.InterpretedCall;
import io.phenixdb.planner.rewrite.tiering.TierRules;
import io.phenixdb.planner.syntax.DomainValue;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.text.QueryMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.apache.calcite.avatica.util.TimeUnit;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.SqlJdbcDataTypeName;
import org.apache.calcite.sql.SqlJdbcFunctionCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.fun.SqlDatetimeSubtractionOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** Binds the functions that have a syntax of their own. Used for one call. */
final class SpecialCalls {
  /** The operands of MATCH before its columns: the query, whether typos count, and synonyms. */
  private static final int MATCH_OPTIONS = 3;

  private static final Map<String, String> JDBC_NAMES =
      Map.ofEntries(
          Map.entry("CHAR", "CHR"),
          Map.entry("CONCAT", "||"),
          Map.entry("CURDATE", "CURRENT_DATE"),
          Map.entry("CURTIME", "LOCALTIME"),
          Map.entry("DATABASE", "CURRENT_CATALOG"),
          Map.entry("IFNULL", "COALESCE"),
          Map.entry("INSERT", "OVERLAY"),
          Map.entry("LCASE", "LOWER"),
          Map.entry("LOCATE", "POSITION"),
          Map.entry("LOG", "LN"),
          Map.entry("UCASE", "UPPER"));

  private final ExpressionBinder binder;
  private final Expressions make;
  private final Scope scope;

  SpecialCalls(ExpressionBinder binder, Scope scope) {
    this.binder = binder;
    this.make = binder.make();
    this.scope = scope;
  }

  /** The bound call, or null if it is an ordinary one. */
  @Nullable RexNode bind(SqlCall call) {
    return switch (call.getOperator()) {
      case MatchFunction match ->
          score(call, match == MatchFunction.BOOLEAN ? QueryMode.BOOLEAN : QueryMode.NATURAL);
      case DistanceFunction distance ->
          binder.functions().call(new Call(distance.metric() + "_DISTANCE", arguments(call), call));
      case ProbabilityCall edge ->
          make.call(
              SessionFunction.EDGE_PROBABILITY,
              make.type(DataType.DOUBLE, true),
              List.of(
                  bigint(edge.graphId()),
                  bigint(edge.edgeTable()),
                  binder.value(call.operand(0), scope),
                  bigint(edge.measure().ordinal()),
                  binder.value(call.operand(1), scope)));
      case InterpretedCall own ->
          make.call(own.function(), make.type(own.type(), true), arguments(call));
      case SqlJdbcFunctionCall escape -> jdbc(escape, call);
      case SqlDatetimeSubtractionOperator _ -> difference(call);
      default -> byName(call);
    };
  }

  private @Nullable RexNode byName(SqlCall call) {
    return switch (CallBinder.nameOf(call)) {
      case "TIER_OF", "TIER_REASON", "LAST_READ", "LAST_WRITTEN", "SHARD_OF" -> rowFact(call);
      case "JSON_OBJECT", "JSON_ARRAY", "JSON_VALUE", "JSON_QUERY", "JSON_EXISTS" ->
          new JsonSyntax(binder, scope).bind(call);
      case "JSON_POPULATE_RECORD", "JSONB_POPULATE_RECORD" ->
          new PopulatedRecords(binder, scope).populate(CallBinder.nameOf(call), call);
      case "JSON_MEMBER" -> new PopulatedRecords(binder, scope).member(call);
      case "PG_TYPEOF" ->
          call.operandCount() == 1
              ? new DeclaredTypeNames(binder, scope).bind(call.operand(0), call)
              : null;
      case "PATH_ELEMENT" -> call.operandCount() == 0 ? null : binder.rows().row(arguments(call));
      // Called as a function, it takes the text first.
      case "POSITION" ->
          call.getKind() == SqlKind.POSITION
              ? null
              : binder.functions().call(new Call("STRPOS", arguments(call), call));
      case "PATH_DEPTH" -> call.operandCount() == 1 ? pathDepth(call) : null;
      case "PG_INPUT_IS_VALID" -> call.operandCount() == 2 ? inputIsValid(call) : null;
      case "MERGE_ACTION" -> {
        SqlIdentifier column = Trees.name(HiddenColumns.MERGE_ACTION);
        yield call.operandCount() == 0 && scope.knows(column) ? binder.bind(column, scope) : null;
      }
      case "HYBRID_RANK", "HYBRID_EXPLANATION" ->
          throw StatementErrors.at(
              call,
              SqlState.SYNTAX_ERROR,
              call.getOperator().getName().toUpperCase(Locale.ROOT)
                  + " is only allowed in the select list and in ORDER BY",
              "give it a name in a subquery, and use that");
      default -> null;
    };
  }

  private List<RexNode> arguments(SqlCall call) {
    return binder.bind(call.getOperandList(), scope);
  }

  private RexNode inputIsValid(SqlCall call) {
    List<RexNode> given = arguments(call);
    PlanningContext context = binder.relations().context();
    SqlTypeNameSpec name =
        Untyped.textOf(given.get(1)) instanceof String text
            ? StoredSql.type(text).getTypeNameSpec()
            : null;
    RelDataType type =
        name == null || DomainValue.domainId(name, context) != 0
            ? null
            : TypeResolver.resolve(name, make, context);
    if (type == null || type instanceof ReferenceSqlType) {
      throw StatementErrors.unsupported(
          call,
          "pg_input_is_valid needs a string literal that names a type other than a domain or an object identifier",
          null);
    }
    return binder.call(
        "$INPUT_IS_VALID", call, given.getFirst(), make.nullOf(TypeMapping.dataType(type)));
  }

  private RexNode bigint(long value) {
    return make.builder().makeConstant(value, make.type(DataType.BIGINT, false));
  }

  private RexNode score(SqlCall call, QueryMode mode) {
    List<RexNode> given = arguments(call);
    List<RexNode> operands =
        new ArrayList<>(List.of(bigint(SearchFunction.NO_INDEX), make.text(mode.name())));
    for (int i = 0; i < given.size(); i++) {
      /* The columns stay bare, so that their index is found. */
      operands.add(
          i >= MATCH_OPTIONS || i == 1
              ? binder.coercion().resolved(given.get(i))
              : binder.coercion().convert(given.get(i), DataType.VARCHAR));
    }
    return make.call(SearchFunction.MATCH_SCORE, make.type(DataType.DOUBLE, false), operands);
  }

  /** {@code {fn name(...)}}: most functions have the same name without the escape. */
  private RexNode jdbc(SqlJdbcFunctionCall escape, SqlCall call) {
    String name = escape.getName().replaceAll("^\\{fn |\\s*}$", "").toUpperCase(Locale.ROOT);
    if (name.equals("CONVERT")) {
      SqlNode type =
          call.operand(1) instanceof SqlLiteral symbol
              ? symbol
                  .symbolValue(SqlJdbcDataTypeName.class)
                  .createDataType(call.getParserPosition())
              : call.operand(1);
      return binder.bind(
          SqlStdOperatorTable.CAST.createCall(call.getParserPosition(), call.operand(0), type),
          scope);
    }
    List<RexNode> arguments = new ArrayList<>(arguments(call));
    if (name.equals("LENGTH")
        && arguments.size() == 1
        && (Expressions.isFlexible(arguments.getFirst())
            || Expressions.typeOf(arguments.getFirst()).isCharacter())) {
      // JDBC does not count trailing blanks.
      arguments.set(0, binder.functions().call(new Call("RTRIM", arguments, call)));
    }
    if (name.equals("INSERT") && arguments.size() > 1) {
      arguments.add(1, arguments.removeLast());
    }
    return binder.functions().call(new Call(JDBC_NAMES.getOrDefault(name, name), arguments, call));
  }

  /** {@code (a - b) DAY}: the standard's difference as an interval with these fields. */
  private RexNode difference(SqlCall call) {
    SqlIntervalQualifier fields = call.operand(2);
    RexNode later = binder.bind(call.<SqlNode>operand(0), scope);
    RexNode earlier = binder.bind(call.<SqlNode>operand(1), scope);
    TimeUnit last = Objects.requireNonNullElse(fields.getEndUnit(), fields.getStartUnit());
    RexNode unit = make.text(last == TimeUnit.SECOND ? "MICROSECOND" : last.name());
    return binder.call(
        "INTERVAL", call, binder.call("TIMESTAMPDIFF", call, unit, earlier, later), unit);
  }

  /** What storage knows about a row of a base table. */
  private RexNode rowFact(SqlCall call) {
    String function = CallBinder.nameOf(call);
    SqlIdentifier alias =
        call.operandCount() == 1 && call.operand(0) instanceof SqlIdentifier name ? name : null;
    Source source = alias == null ? null : scope.source(alias.names, alias);
    if (alias == null || source == null || source.table() == null) {
      SqlState state =
          alias == null
              ? SqlState.SYNTAX_ERROR
              : source == null ? SqlState.UNDEFINED_TABLE : SqlState.WRONG_OBJECT_TYPE;
      throw StatementErrors.at(call, state, function + " takes the name of a base table in FROM");
    }
    SqlParserPos position = call.getParserPosition();
    if (function.equals("SHARD_OF")) {
      return shardOf(call, source, binder.bind(alias.plus(HiddenColumns.ROW_ID, position), scope));
    }
    return binder.bind(
        switch (function) {
          case "TIER_OF" -> alias.plus(HiddenColumns.TIER, position);

          case "LAST_READ" -> alias.plus(HiddenColumns.LAST_READ, position);
          case "LAST_WRITTEN" -> alias.plus(HiddenColumns.WRITTEN, position);
          default ->
              new TierRules(
                      source.table(),
                      binder.relations().context().catalog().tierPolicies(),
                      source.alias())
                  .reason();
        },
        scope);
  }

  private RexNode shardOf(SqlCall call, Source source, RexNode rowId) {
    TableDefinition table = requireNonNull(source.table());
    Sharding sharding = binder.relations().context().catalog().sharding();
    Distribution distribution = sharding.of(table.id());
    if (sharding.grouping() == null || distribution == null || !distribution.isPartitioned()) {
      return binder.call("$SHARD_OF", call, rowId);
    }
    List<RexNode> arguments = new ArrayList<>(List.of(rowId, make.integer(table.id())));
    if (distribution.kind() == Distribution.Kind.HASH) {
      for (int ordinal : distribution.ordinals(table)) {
        arguments.add(requireNonNull(source.stored(table.columns().get(ordinal).name())));
      }
    }
    return binder.call("$SHARD_OF_KEY", call, arguments.toArray(RexNode[]::new));
  }

  private RexNode pathDepth(SqlCall call) {
    RexNode element = arguments(call).getFirst();
    return binder.rows().fields(element) instanceof List<RexNode> fields && !fields.isEmpty()
        ? fields.getFirst()
        : binder.call("ITEM", call, element, binder.make().integer(1));
  }
}
