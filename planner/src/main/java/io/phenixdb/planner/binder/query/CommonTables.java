package io.phenixdb.planner.binder.query;

import io.phenixdb.parser.dml.RowLock;
import io.phenixdb.parser.query.MaterializedWithItem;
import io.phenixdb.planner.binder.expression.SharedRows;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Clause;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.catalog.builtin.Stability;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.lookup.RelationNames;
import io.phenixdb.planner.logical.lookup.UserFunctionNames;
import io.phenixdb.planner.logical.operator.Registry;
import io.phenixdb.planner.logical.rel.LockRows;
import io.phenixdb.planner.logical.rel.OptimizerBarrier;
import io.phenixdb.planner.logical.rel.VolatileBarrier;
import io.phenixdb.planner.logical.table.WorkingTable;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.ChangingQueries;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalRepeatUnion;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSetOperator;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * Binds WITH. A named query is bound again for each reference to it, as a view is. Confined to one
 * statement.
 */
final class CommonTables {
  /** How often the types of a recursive query may widen before they settle. */
  private static final int MAX_WIDENINGS = 4;

  private final QueryBinder queries;
  private final Map<String, Integer> workingTables = new HashMap<>();

  CommonTables(QueryBinder queries) {
    this.queries = queries;
  }

  /** A query behind a WITH clause. */
  <T> T bind(SqlWith with, Scope scope, Function<Scope, T> body) {
    List<Named> named = new ArrayList<>();
    Scope inner = define(with.withList, scope, named);
    named.forEach(table -> table.once = mustRunOnce(table.item, with));
    T query = body.apply(inner);
    /* What nothing reads must be valid too, and its parameters need types. */
    named.reversed().stream()
        .filter(table -> !table.read)
        .forEach(table ->
            queries.expressions().relations().describing(() -> table.read(table.item.name, scope)));
    return query;
  }

  /** Whether several references would otherwise see different rows. */
  private boolean mustRunOnce(SqlWithItem item, SqlWith with) {
    return (ChangingQueries.isOne(item.query)
            || (!item.recursive.booleanValue() && Calls.anyIn(item.query, this::isVolatile)))
        && RelationNames.in(with).stream()
                .filter(name -> name.names.equals(item.name.names))
                .count()
            > 1;
  }

  boolean isVolatile(SqlCall call) {
    return call.getKind() == SqlKind.TABLESAMPLE
        || call instanceof RowLock
        || queries.expressions().javaCalls().mayBeVolatile(call)
        || UserFunctionNames.candidates(call, queries.expressions().relations().context()).stream()
            .anyMatch(FunctionDefinition::isVolatile)
        || Registry.SCALARS.named(call.getOperator().getName().toUpperCase(Locale.ROOT)).stream()
            .anyMatch(overload -> !overload.function().isSteadyFor(Stability.ROW));
  }

  /** The scope in which the names of a WITH clause are known. */
  private Scope define(SqlNodeList items, Scope outer, List<Named> named) {
    Map<String, Scope.CommonTable> tables = new HashMap<>();
    for (SqlNode node : items) {
      SqlWithItem item = (SqlWithItem) node;
      Named table = new Named(item, outer.with(tables));
      if (tables.put(item.name.getSimple(), table) != null) {
        throw StatementErrors.at(
            item.name,
            SqlState.DUPLICATE_ALIAS,
            "WITH query name \"" + item.name + "\" is specified more than once");
      }
      named.add(table);
    }
    Scope all = outer.with(tables);
    named.stream()
        .filter(table -> table.item.recursive.booleanValue())
        .forEach(table -> table.scope = all);
    return all;
  }

  /** One item of WITH. */
  final class Named implements Scope.CommonTable {
    private final SqlWithItem item;
    private Scope scope;
    private boolean read;
    private boolean binding;
    private boolean once;
    private @Nullable Supplier<BoundQuery> computed;

    private Named(SqlWithItem item, Scope scope) {
      this.item = item;
      this.scope = scope;
    }

    @Override
    public BoundQuery read(SqlIdentifier reference, Scope place) {
      if (binding) {
        throw StatementErrors.at(
            reference,
            SqlState.INVALID_RECURSION,
            "the recursive query "
                + item.name
                + " must have the form: first part UNION [ALL] recursive part");
      }
      if (computed != null) {
        return computed.get();
      }
      read = true;
      binding = true;
      try {
        boolean recursive =
            item.recursive.booleanValue()
                && RelationNames.in(item.query).stream()
                    .anyMatch(name -> name.names.equals(item.name.names));
        BoundQuery query =
            renamed(recursive ? recursion(item.query, scope) : queries.bind(item.query, scope));
        return once ? computedOnce(query) : withBarrier(query);
      } finally {
        binding = false;
      }
    }

    /**
     * MATERIALIZED changes a result in one way: a sort above it does not use a vector index. The
     * conditions of a reader do not narrow the rows that a query locks.
     */
    private BoundQuery withBarrier(BoundQuery query) {
      if (Plans.has(query.rel(), LockRows.class)) {
        ImmutableBitSet all = ImmutableBitSet.range(query.rel().getRowType().getFieldCount());
        return new BoundQuery(new VolatileBarrier(query.rel(), all), query.columns());
      }
      return item instanceof MaterializedWithItem
              && hasSearchableTable(query.rel())
              && !queries.expressions().algebra().isCorrelated(query.rel())
          ? new BoundQuery(OptimizerBarrier.materialized(query.rel()), query.columns())
          : query;
    }

    private boolean hasSearchableTable(RelNode rel) {
      if (rel instanceof TableScan scan
          && scan.getTable().unwrap(TableDefinition.class) instanceof TableDefinition table) {
        return !queries
            .expressions()
            .relations()
            .context()
            .catalog()
            .vectorIndexesOf(table.id())
            .isEmpty();
      }
      return rel.getInputs().stream().anyMatch(this::hasSearchableTable);
    }

    private BoundQuery computedOnce(BoundQuery query) {
      String name = item.name.getSimple();
      Supplier<RelNode> rows =
          SharedRows.of(
              query.rel(),
              name,
              "WITH query " + name + ", which is read twice,",
              queries.expressions());
      if (rows == null) {
        return query;
      }
      computed = () -> new BoundQuery(rows.get(), query.columns());
      return computed.get();
    }

    private BoundQuery renamed(BoundQuery query) {
      List<String> names =
          item.columnList == null ? List.of() : SqlIdentifier.simpleNames(item.columnList);
      if (names.size() > query.columns().size()) {
        throw StatementErrors.at(
            item.name,
            SqlState.INVALID_COLUMN_REFERENCE,
            "WITH query \"%s\" has %s columns, but %s are named"
                .formatted(item.name, query.columns().size(), names.size()));
      }
      return query.renamed(names);
    }

    private BoundQuery recursion(SqlNode query, Scope around) {
      if (query instanceof SqlWith with) {
        return bind(with, around, inner -> recursion(with.body, inner));
      }
      if (query instanceof SqlOrderBy ordered && ordered.query.getKind() == SqlKind.UNION) {
        throw StatementErrors.unsupported(
            query,
            "ORDER BY, LIMIT and OFFSET are not supported in a recursive query",
            "put them into the query that reads it");
      }

      return query.getKind() == SqlKind.UNION
          ? repeated((SqlCall) query, around)
          : queries.bind(query, around);
    }

    /** The recursive part is bound again while its columns are wider than those that it reads. */
    private BoundQuery repeated(SqlCall union, Scope around) {
      BoundQuery first = renamed(queries.bind(union.operand(0), around));
      int number = workingTables.merge(item.name.getSimple(), 1, Integer::sum);
      String name = item.name.getSimple() + (number == 1 ? "" : "#" + number);
      List<RelDataType> types = typesOf(first.rel());
      for (int round = 0; round < MAX_WIDENINGS; round++) {
        RelNode previous =
            WorkingTable.scan(
                queries.expressions().algebra().cluster(), name, types, first.names());
        List<BoundQuery.Output> outputs =
            first.columns().stream().map(BoundQuery.Output::combined).toList();
        Scope step =
            around.with(
                Map.of(
                    item.name.getSimple(),
                    (reference, place) -> {
                      requireInFrom(reference, place, around);
                      return new BoundQuery(previous, outputs);
                    }));
        List<RelNode> parts =
            new SetOperations(queries)
                .unified(
                    List.of(
                        first,
                        queries.bind(union.operand(1), step, true),
                        new BoundQuery(previous, outputs)),
                    union);
        requireEnd(parts.get(1), union);
        List<RelDataType> wider = typesOf(parts.getLast());
        if (wider.equals(types)) {
          return new BoundQuery(
              LogicalRepeatUnion.create(
                  nullable(parts.get(0), previous),
                  nullable(parts.get(1), previous),
                  ((SqlSetOperator) union.getOperator()).isAll(),
                  previous.getTable()),
              outputs);
        }
        types = wider;
      }
      throw StatementErrors.at(
          union,
          SqlState.DATATYPE_MISMATCH,
          "the types of the recursive query " + item.name + " change with each step",
          "cast the columns of its first part");
    }

    /** An aggregate without GROUP BY has a row even for no input, so no step would be the last. */
    private static void requireEnd(RelNode step, SqlCall union) {
      RelNode rel = step;
      while (rel instanceof Project project) {
        rel = project.getInput();
      }
      if (rel instanceof Aggregate aggregate
          && aggregate.getGroupCount() == 0
          && ((SqlSetOperator) union.getOperator()).isAll()) {
        throw StatementErrors.at(
            union.operand(1),
            SqlState.INVALID_RECURSION,
            "aggregate functions without GROUP BY are not allowed in the recursive part of a query");
      }
    }

    private static RelNode nullable(RelNode part, RelNode like) {
      return RelOptUtil.createCastRel(part, like.getRowType(), true);
    }

    /** VARCHAR and DECIMAL values may grow with each step, so they have no limit. */
    private List<RelDataType> typesOf(RelNode rel) {
      Expressions make = queries.expressions().make();
      return rel.getRowType().getFieldList().stream()
          .map(field -> {
            DataType type = TypeMapping.dataType(field.getType());
            return type.kind() == TypeKind.VARCHAR
                ? make.type(DataType.VARCHAR, true)
                : type.kind() == TypeKind.DECIMAL
                    ? make.type(DataType.NUMERIC, true)
                    : make.type(field.getType(), true);
          })
          .toList();
    }

    /** A step sees the rows of the step before alone, which a subquery would mistake for all. */
    private void requireInFrom(SqlIdentifier reference, Scope place, Scope around) {
      for (Scope inner = place;
          inner != null && !inner.level().equals(around.level());
          inner = inner.parent()) {
        if (inner.clause() != Clause.FROM) {
          throw StatementErrors.at(
              reference,
              SqlState.INVALID_RECURSION,
              "the recursive query "
                  + item.name
                  + " reads itself within a subquery; join it in FROM instead");
        }
      }
    }
  }
}
