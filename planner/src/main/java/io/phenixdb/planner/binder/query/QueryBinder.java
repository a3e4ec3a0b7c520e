package io.phenixdb.planner.binder.query;

import io.phenixdb.parser.dml.RowLock;
import io.phenixdb.parser.error.CancelPoint;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.scope.Relations;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.search.HybridRanks;
import io.phenixdb.planner.binder.value.Coercion;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;
import org.jspecify.annotations.Nullable;

/** Turns the syntax of a query into relational algebra. Confined to one statement. */
public final class QueryBinder {
  private final ExpressionBinder expressions;
  private final Algebra algebra;
  private final Ordering ordering;
  private final CommonTables commonTables;
  private final Map<String, Locking.Target> lockedTables = new HashMap<>();
  private @Nullable Set<SqlNode> uncorrelated;

  /** A binder for one statement. */
  @SuppressWarnings({"NullAway", "this-escape"}) // the parts keep the binder and call it later
  public QueryBinder(Coercion coercion, Algebra algebra, Relations relations) {
    this.algebra = algebra;
    this.expressions = new ExpressionBinder(coercion, algebra, relations, this::bind);
    this.ordering = new Ordering(expressions);
    this.commonTables = new CommonTables(this);
  }

  /** Binds the expressions of this statement. */
  public ExpressionBinder expressions() {
    return expressions;
  }

  /** The strictest recall that a FETCH has asked for: 100 for EXACT, 0 if none has. */
  public int accuracyPercent() {
    return ordering.accuracyPercent();
  }

  /** A query all of whose columns have types. */
  public BoundQuery bind(SqlNode query, Scope scope) {
    return bind(query, scope, false);
  }

  /** A query whose columns are stored in columns of some types; further ones stay as they are. */
  public BoundQuery assigned(SqlNode query, List<DataType> types, Scope scope) {
    BoundQuery bound = bind(query, scope, true);
    if (bound.columns().isEmpty()) {
      return bound;
    }
    Relation rows = algebra.relation(bound.rel());
    List<RexNode> values = new ArrayList<>(values(bound, rows));
    for (int i = 0; i < values.size(); i++) {
      values.set(
          i,
          i < types.size()
              ? expressions
                  .coercion()
                  .assign(values.get(i), expressions.make().type(types.get(i), false), query)
              : expressions.coercion().resolved(values.get(i)));
    }
    return new BoundQuery(
        algebra.project(rows, values, bound.names()),
        bound.names().stream().map(BoundQuery.Output::new).toList());
  }

  /**
   * A select list without FROM.
   *
   * @return the values, whose input references are positions in the row of FROM
   */
  public BoundQuery scalars(SqlSelect select, Scope scope) {
    return new SelectBinder(this, select, scope).rowExpressions();
  }

  /** See {@link SelectLists}. */
  BoundQuery selectList(
      List<SqlNode> items, Scope scope, Scope.Variables variables, Supplier<Relation> rows) {
    return ordering.limited(
        new SelectBinder(this, Selects.of(items, null, null), scope).bind(variables, rows),
        null,
        null,
        scope);
  }

  /** The locking clauses of a query, which may have LIMIT or OFFSET. */
  Locking locking(SqlSelect select, boolean limited) {
    return new Locking(RowLock.of(select), limited, lockedTables);
  }

  /** Binds what follows a WITH clause in the scope of its names. */
  public <T> T with(SqlWith with, Function<Scope, T> body) {
    return commonTables.bind(with, Scope.root(), body);
  }

  /** Whether a query may call a volatile function, judging by the names of its calls. */
  public boolean mayBeVolatile(SqlNode query) {
    return Calls.anyIn(query, commonTables::isVolatile);
  }

  /**
   * A query.
   *
   * @param open whether string literals and parameters among its columns may stay untyped
   */
  BoundQuery bind(SqlNode query, Scope scope, boolean open) {
    CancelPoint.check();
    BoundQuery bound = byKind(query, scope, open);
    if (uncorrelated != null && !algebra.isCorrelated(bound.rel())) {
      uncorrelated.add(query);
    }
    return bound;
  }

  /** Binds something, and adds each of its queries that reads no outer column to a set. */
  public <T> T notingUncorrelated(Set<SqlNode> queries, Supplier<T> binding) {
    Set<SqlNode> outer = uncorrelated;
    uncorrelated = queries;
    try {
      return binding.get();
    } finally {
      uncorrelated = outer;
    }
  }

  private BoundQuery byKind(SqlNode query, Scope scope, boolean open) {
    return switch (query) {
      case SqlWith with -> commonTables.bind(with, scope, inner -> bind(with.body, inner, open));
      case SqlOrderBy ordered -> ordered(ordered, scope, open);
      case SqlSelect select ->
          ordering.limited(
              new SelectBinder(this, select, scope)
                  .bind(
                      Objects.requireNonNullElse(select.getOrderList(), SqlNodeList.EMPTY),
                      new HybridRanks.Page(select.getOffset(), select.getFetch()),
                      open),
              select.getOffset(),
              select.getFetch(),
              scope);
      case SqlCall call when call.isA(SqlKind.SET_QUERY) ->
          new SetOperations(this).bind(call, scope);
      case SqlCall call when call.getKind() == SqlKind.VALUES ->
          new ValuesBinder(expressions).bind(call, scope, open);
      case SqlCall call when call.getKind() == SqlKind.EXPLICIT_TABLE ->
          bind(Selects.all(call.operand(0)), scope, open);
      default ->
          throw StatementErrors.unsupported(
              query, query.getKind() + " is not supported as a query here", null);
    };
  }

  private BoundQuery ordered(SqlOrderBy ordered, Scope scope, boolean open) {
    if (ordered.query instanceof SqlWith with) {
      return commonTables.bind(
          with,
          scope,
          inner ->
              bind(
                  new SqlOrderBy(
                      ordered.getParserPosition(),
                      with.body,
                      ordered.orderList,
                      ordered.offset,
                      ordered.fetch),
                  inner,
                  open));
    }
    Ordering.Unordered rows =
        isBare(ordered.query)
            ? new SelectBinder(this, (SqlSelect) ordered.query, scope)
                .bind(ordered.orderList, new HybridRanks.Page(ordered.offset, ordered.fetch), open)
            : ordering.byOutputs(bind(ordered.query, scope), ordered.orderList, scope);
    return ordering.limited(rows, ordered.offset, ordered.fetch, scope);
  }

  private static boolean isBare(SqlNode query) {
    return query instanceof SqlSelect select
        && !select.hasOrderBy()
        && select.getFetch() == null
        && select.getOffset() == null;
  }

  /** The columns of a query as values; those that may still take any type are constants. */
  List<RexNode> values(BoundQuery query, Relation rows) {
    return IntStream.range(0, query.columns().size())
        .mapToObj(i -> {
          RexNode untyped = query.columns().get(i).untyped();
          return untyped != null
              ? untyped
              : Expressions.isFlexible(rows.column(i))
                  ? expressions.make().nullOf(DataType.NULL)
                  : rows.column(i);
        })
        .toList();
  }
}
