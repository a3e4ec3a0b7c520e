package io.phenixdb.planner.binder.expression;

import io.phenixdb.parser.routine.TypeReference;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.scope.Source;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.binder.value.Rows;
import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.lookup.UserFunctionNames;
import io.phenixdb.planner.logical.type.TableRowType;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.rewrite.routine.InterpretedCalls;
import io.phenixdb.planner.rewrite.routine.Overloads;
import io.phenixdb.planner.rewrite.routine.RoutineTypes;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredExpression;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * Binds the calls of user-defined functions. One that is a single SQL query is inlined. The body
 * has a scope of its own, in which the parameters stand for the bound arguments. Confined to one
 * statement.
 */
public final class UserFunctions {
  private static final int MAX_DEPTH = 40;

  /** The calls that one call in the statement may lead to. */
  private static final int MAX_EXPANSIONS = 1_000;

  /** A larger argument is computed once, however often the body names it. */
  private static final int MAX_REPEATED_NODES = 30;

  private final ExpressionBinder binder;
  private final Expressions make;
  private final Algebra algebra;
  private final IdentityHashMap<SqlCall, FunctionDefinition> called = new IdentityHashMap<>();

  /** Whether a call means a built-in function. Finding out binds the calls in its arguments. */
  private final IdentityHashMap<SqlCall, IdentityHashMap<Scope, Boolean>> builtIn =
      new IdentityHashMap<>();

  private boolean inlining = true;
  private boolean inliningImmutable = true;
  private int depth;
  private int expansions;

  UserFunctions(ExpressionBinder binder) {
    this.binder = binder;
    this.make = binder.make();
    this.algebra = binder.algebra();
  }

  /** Without inlining, a call has its declared result type and the body is not read. */
  public void setInlining(boolean wanted) {
    inlining = wanted;
  }

  public boolean isInlining() {
    return inlining;
  }

  /** Binds something in which the executor interprets all functions. */
  public <T> T withoutInlining(Supplier<T> binding) {
    boolean before = inlining;
    inlining = false;
    try {
      return binding.get();
    } finally {
      inlining = before;
    }
  }

  /** From now on, functions that are declared IMMUTABLE are not inlined. */
  public void keepImmutableCalls() {
    inliningImmutable = false;
  }

  /** The user-defined function that a call means, or null. */
  public @Nullable FunctionDefinition find(SqlCall call, Scope scope) {
    List<FunctionDefinition> candidates = candidates(call, scope);
    return candidates.isEmpty() ? null : choose(candidates, call, scope);
  }

  /** Whether a call names an aggregate that a user has created. */
  boolean isAggregate(SqlCall call, Scope scope) {
    return candidates(call, scope).stream().anyMatch(each -> each.traits().aggregate() != null);
  }

  /** The aggregate that a call means; 42883 if none takes its arguments. */
  FunctionDefinition aggregate(SqlCall call, Scope scope) {
    return choose(
        candidates(call, scope).stream().filter(each -> each.traits().aggregate() != null).toList(),
        call,
        scope);
  }

  /** The functions of a call's name; none if it means the built-in one. */
  private List<FunctionDefinition> candidates(SqlCall call, Scope scope) {
    List<FunctionDefinition> named =
        UserFunctionNames.candidates(call, binder.relations().context());
    if (named.isEmpty()) {
      return named;
    }
    IdentityHashMap<Scope, Boolean> known =
        builtIn.computeIfAbsent(call, _ -> new IdentityHashMap<>(2));
    boolean meansBuiltIn =
        known.computeIfAbsent(
            scope,
            _ ->
                binder
                    .relations()
                    .interpreted()
                    .meansBuiltIn(named, AggregateSyntax.of(call).bare(), types(scope)));
    return meansBuiltIn ? List.of() : named;
  }

  private FunctionDefinition choose(
      List<FunctionDefinition> candidates, SqlCall call, Scope scope) {
    return binder.relations().interpreted().choose(candidates, call, types(scope));
  }

  /** Binds an argument at most once, or nested calls would multiply their numbers of overloads. */
  private Function<SqlNode, @Nullable DataType> types(Scope scope) {
    Map<SqlNode, Optional<DataType>> types = new IdentityHashMap<>();
    return argument -> types.computeIfAbsent(argument, _ -> typeOf(argument, scope)).orElse(null);
  }

  private Optional<DataType> typeOf(SqlNode argument, Scope scope) {
    RexNode value = binder.relations().describing(() -> binder.bind(argument, scope));
    if (Expressions.typeOf(value).row() instanceof RowType row
        && row.id() == 0
        && argument instanceof SqlIdentifier name
        && (name.isSimple() || name.isStar())
        && scope.source(name.isStar() ? name.skipLast(1).names : name.names, name)
            instanceof Source source
        && source.table() instanceof TableDefinition table) {
      return Optional.of(TableRowType.of(table));
    }
    return Expressions.isFlexible(value)
        ? Optional.empty()
        : Optional.of(Expressions.typeOf(value));
  }

  /** The result type of the function that a call in an expression was bound to, or null. */
  @Nullable String declaredResult(SqlCall call) {
    return called.get(call) instanceof FunctionDefinition function ? function.result() : null;
  }

  /** The value of a call in an expression. */
  RexNode value(FunctionDefinition function, SqlCall call, Scope scope) {
    called.put(call, function);
    String result = function.result();
    if (function.rows()
        || result == null
        || !inlining
        || (!inliningImmutable
            && function.traits().volatility() == FunctionDefinition.Volatility.IMMUTABLE)
        || !InterpretedCalls.isInlined(function)
        || hasColumnsOfQuery(result)
        || isComposite(result)) {
      binder.relations().noteCall(function);
      return binder.bind(binder.relations().interpreted().value(function, call), scope);
    }
    int before = make.volatileCalls();
    int reads = binder.relations().readsOfChangedTables();
    RexNode inlined = inlined(function, result, call, scope);
    // A subquery would not see the rows that the statement has changed so far.
    boolean seesChanges =
        function.isVolatile() && binder.relations().readsOfChangedTables() > reads;
    // A subquery that reads no column would run once for all rows.
    return seesChanges
            || (make.volatileCalls() > before
                && RexUtil.SubQueryFinder.find(inlined) instanceof RexSubQuery query
                && !algebra.isCorrelated(query.rel)
                && isVolatile(function, call, scope))
        ? binder.bind(binder.relations().interpreted().value(function, call), scope)
        : inlined;
  }

  private boolean isVolatile(FunctionDefinition function, SqlCall call, Scope scope) {
    return function.isVolatile()
        || !arguments(function, call, scope).stream().allMatch(RexUtil::isDeterministic);
  }

  private RexNode inlined(FunctionDefinition function, String result, SqlCall call, Scope scope) {
    List<RexNode> arguments = arguments(function, call, scope);
    return inside(
        function,
        () -> {
          if (arguments.stream().allMatch(UserFunctions::mayRepeat)) {
            return valueOf(function, result, arguments, call);
          }
          Relation computed = algebra.relation(algebra.project(algebra.oneRow(), arguments, null));
          return RexSubQuery.scalar(
              algebra.project(
                  computed, List.of(valueOf(function, result, computed.columns(), call)), null));
        });
  }

  private RexNode valueOf(
      FunctionDefinition function, String type, List<RexNode> arguments, SqlCall call) {
    SqlNode body = body(function);
    Scope scope = parameters(function, arguments);
    SqlNode expression = onlyExpression(body);
    RexNode value =
        expression != null
            ? binder.bind(expression, scope)
            : binder.bind((SqlNode) firstRow(body), scope);
    RexNode typed = cast(value, type, call);
    return function.strict() && !arguments.isEmpty()
        ? make.when(areKnown(arguments), typed)
        : typed;
  }

  /** A definition that reads a function's columns depends on the table whose rows it returns. */
  private void noteResultTable(FunctionDefinition function) {
    PlanningContext context = binder.relations().context();
    context.note(names -> {
      List<String> type =
          function.result() instanceof String result ? TypeReference.of(result).names() : List.of();
      if (!type.isEmpty()
          && context.find(type, context.catalog()::table) instanceof TableDefinition table) {
        names.use(Reference.to(table.id()));
      }
    });
  }

  /**
   * The rows of a call in FROM.
   *
   * @param declared the column definition list; null without one
   */
  public BoundQuery rows(
      FunctionDefinition function, SqlCall call, @Nullable RowType declared, Scope scope) {
    if (!inlining || !InterpretedCalls.isInlined(function)) {
      return interpretedRows(function, call, declared, scope);
    }
    noteResultTable(function);
    int reads = binder.relations().readsOfChangedTables();
    BoundQuery rows = inlinedRows(function, call, scope);
    // A subquery would not see the rows that have been changed so far.
    if (function.isVolatile()
        && binder.relations().readsOfChangedTables() > reads
        && (declared != null || !returnsRecords(function))) {
      return interpretedRows(function, call, declared, scope);
    }
    if (function.rows()) {
      return rows;
    }
    // A function that returns no set has one row, even if its query has none.
    Relation one =
        algebra.join(
            algebra.oneRow(), algebra.relation(rows.rel()), JoinRelType.LEFT, make.truth(true));
    List<RexNode> columns = one.columns();
    return new BoundQuery(
        algebra.project(
            one,
            columns.subList(columns.size() - rows.names().size(), columns.size()),
            rows.names()),
        rows.columns());
  }

  /** Whether the result of a function has the type {@code record}. */
  public static boolean returnsRecords(FunctionDefinition function) {
    return function.result() instanceof String type && RoutineTypes.isRecord(type);
  }

  private BoundQuery interpretedRows(
      FunctionDefinition function, SqlCall call, @Nullable RowType declared, Scope scope) {
    InterpretedCalls calls = binder.relations().interpreted();
    binder.relations().noteCall(function);
    if (declared == null || !(calls.records(function, call, declared) instanceof SqlNode array)) {
      return binder.query(calls.rows(function, call), scope);
    }
    Relation rows = algebra.relation(algebra.unnest(List.of(binder.bind(array, scope)), false));
    List<String> names = Rows.names(rows.column(0));
    return new BoundQuery(
        algebra.project(rows, Objects.requireNonNull(binder.rows().fields(rows.column(0))), names),
        names.stream().map(BoundQuery.Output::new).toList());
  }

  private BoundQuery inlinedRows(FunctionDefinition function, SqlCall call, Scope scope) {
    List<RexNode> arguments = arguments(function, call, scope);
    return inside(
        function,
        () -> {
          boolean repeats = arguments.stream().allMatch(UserFunctions::mayRepeat);
          Relation computed =
              repeats ? null : algebra.relation(algebra.project(algebra.oneRow(), arguments, null));
          List<RexNode> values = computed == null ? arguments : computed.columns();
          SqlNode body = body(function);
          BoundQuery query =
              binder.query(function.rows() ? body : firstRow(body), parameters(function, values));
          Relation rows = algebra.relation(query.rel());
          List<RexNode> columns = new ArrayList<>(rows.columns());
          List<String> names = new ArrayList<>(query.names());
          if (!function.columns().isEmpty() && function.columns().size() != columns.size()) {
            throw StatementErrors.at(
                call,
                SqlState.INVALID_OBJECT_DEFINITION,
                "function %s declares %s columns, but its query has %s"
                    .formatted(function.name().name(), function.columns().size(), columns.size()));
          }
          for (int i = 0; i < function.columns().size(); i++) {
            columns.set(i, cast(columns.get(i), function.columns().get(i).type(), call));
            names.set(i, function.columns().get(i).name());
          }
          boolean oneRowValue =
              columns.size() == 1 && binder.rows().fields(columns.getFirst()) != null;
          List<String> declared =
              function.result() == null ? List.of() : columnNames(function.result());
          if (!names.equals(declared)
              && names.size() == declared.size()
              && names.containsAll(declared)) {
            throw StatementErrors.unsupported(
                call,
                "the query of function %s has the columns of its result in another order"
                    .formatted(function.name().name()),
                "list them in the order " + String.join(", ", declared));
          }
          if (function.result() != null && hasColumnsOfQuery(function.result()) && oneRowValue) {
            names = Rows.names(columns.getFirst());
            columns = Objects.requireNonNull(binder.rows().fields(columns.getFirst()));
          } else if (function.result() != null
              && (!hasColumnsOfQuery(function.result())
                  || takesColumnsOfTable(function.result(), names))) {
            RexNode result =
                cast(
                    oneRowValue || !isComposite(function.result())
                        ? columns.getFirst()
                        : binder.rows().row(List.copyOf(columns)),
                    function.result(),
                    call);
            List<RexNode> fields = binder.rows().fields(result);
            columns = fields == null ? List.of(result) : fields;
            names = fields == null ? List.of(function.name().name()) : Rows.names(result);
          } else if (names.size() == declared.size()) {
            names = declared;
          }
          Relation all =
              computed == null
                  ? rows
                  : algebra.join(computed, rows, JoinRelType.INNER, make.truth(true));
          return new BoundQuery(
              algebra.project(
                  function.strict() ? algebra.filter(all, areKnown(values)) : all, columns, names),
              names.stream().map(BoundQuery.Output::new).toList());
        });
  }

  /** Whether a result type leaves the columns of the function's query as they are. */
  private boolean hasColumnsOfQuery(String type) {
    PlanningContext context = binder.relations().context();
    List<String> names = Identifiers.folded(type);
    return names.equals(List.of("record"))
        || context.find(names, context.catalog()::table) != null
        || context.find(names, context.catalog()::view) != null;
  }

  /** The names of the columns of the table or view that a type names; else none. */
  private List<String> columnNames(String type) {
    PlanningContext context = binder.relations().context();
    List<String> name = Identifiers.folded(type);
    if (context.find(name, context.catalog()::table) instanceof TableDefinition table) {
      return table.visibleColumns().stream().map(ColumnDefinition::name).toList();
    }
    return context.find(name, context.catalog()::view) instanceof ViewDefinition view
        ? view.columnNames()
        : List.of();
  }

  /** A query with other names than its result's table is matched by position. */
  private boolean takesColumnsOfTable(String type, List<String> names) {
    PlanningContext context = binder.relations().context();
    return context.find(Identifiers.folded(type), context.catalog()::table)
            instanceof TableDefinition table
        && table.visibleColumns().size() == names.size()
        && !table.visibleColumns().stream().map(ColumnDefinition::name).allMatch(names::contains);
  }

  private boolean isComposite(String type) {
    SqlTypeNameSpec name = StoredSql.type(type).getTypeNameSpec();
    return TypeMapping.dataType(TypeResolver.resolve(name, make, binder.relations().context()))
            .row()
        != null;
  }

  private <T> T inside(FunctionDefinition function, Supplier<T> binding) {
    new AccessCheck(binder.relations().context()).requireFunction(function);
    expansions = depth == 0 ? 1 : expansions + 1;
    if (depth == MAX_DEPTH || expansions > MAX_EXPANSIONS) {
      throw new DatabaseException(
          SqlState.STATEMENT_TOO_COMPLEX,
          depth == MAX_DEPTH
              ? "function " + function.name().name() + " calls itself: write WITH RECURSIVE"
              : "a call of a function expands to more than the limit of "
                  + MAX_EXPANSIONS
                  + " nested calls");
    }
    depth++;
    try {
      return binder.relations().inside(function, binding);
    } finally {
      depth--;
    }
  }

  private SqlNode body(FunctionDefinition function) {
    return binder.relations().prepared(StoredSql.body(function));
  }

  /** The item of a body that is {@code SELECT item}, if it needs no query around it. */
  private @Nullable SqlNode onlyExpression(SqlNode body) {
    if (!(body instanceof SqlSelect select)
        || select.getFrom() != null
        || select.getWhere() != null
        || select.getSelectList().size() != 1) {
      return null;
    }
    SqlNode item = SqlUtil.stripAs(select.getSelectList().getFirst());
    return Calls.anyIn(
            item,
            call ->
                call.getKind() == SqlKind.OVER
                    || AggregateSyntax.isAggregate(call)
                    || SetFunctions.has(CallBinder.nameOf(call))
                    || (binder.javaCalls().kindOf(call) instanceof RegisteredFunction.Kind kind
                        && kind != RegisteredFunction.Kind.SCALAR))
        ? null
        : item;
  }

  private static SqlNode firstRow(SqlNode query) {
    SqlParserPos position = query.getParserPosition();
    SqlNode one = SqlLiteral.createExactNumeric("1", position);
    return query instanceof SqlOrderBy ordered && ordered.fetch == null
        ? new SqlOrderBy(position, ordered.query, ordered.orderList, ordered.offset, one)
        : new SqlOrderBy(position, query, SqlNodeList.EMPTY, null, one);
  }

  private static Scope parameters(FunctionDefinition function, List<RexNode> arguments) {
    Map<String, RexNode> byName = new HashMap<>();
    for (int i = 0; i < arguments.size(); i++) {
      byName.put(function.parameters().get(i).name(), arguments.get(i));
      byName.put("$" + (i + 1), arguments.get(i));
    }
    return Scope.root()
        .with((name, _) ->
            name.isSimple()
                    || (name.names.size() == 2
                        && name.names.getFirst().equals(function.name().name()))
                ? byName.get(name.names.getLast())
                : null);
  }

  private static boolean mayRepeat(RexNode argument) {
    return argument.nodeCount() <= MAX_REPEATED_NODES
        && RexUtil.isDeterministic(argument)
        && RexUtil.SubQueryFinder.find(argument) == null;
  }

  private RexNode areKnown(List<RexNode> values) {
    return make.and(
        values.stream().map(value -> make.test(SqlStdOperatorTable.IS_NOT_NULL, value)).toList());
  }

  /** The arguments in the order and the types of the parameters. */
  private List<RexNode> arguments(FunctionDefinition function, SqlCall call, Scope scope) {
    List<RexNode> given =
        binder.bind(
            Overloads.arguments(function, call, sql -> StoredExpression.defaultOf(function, sql)),
            scope);
    return binder
        .relations()
        .inside(
            function,
            () ->
                IntStream.range(0, given.size())
                    .mapToObj(i -> cast(given.get(i), function.parameters().get(i).type(), call))
                    .toList());
  }

  private RexNode cast(RexNode value, String type, SqlNode place) {
    return RoutineTypes.isRecord(type)
        ? value
        : binder.casts().cast(value, StoredSql.type(type).getTypeNameSpec(), false, place);
  }
}
