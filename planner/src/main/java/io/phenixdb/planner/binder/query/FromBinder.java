package io.phenixdb.planner.binder.query;

import io.phenixdb.parser.dml.RowLock;
import io.phenixdb.parser.error.CancelPoint;
import io.phenixdb.parser.expression.MergedAlias;
import io.phenixdb.parser.expression.RecordColumns;
import io.phenixdb.parser.expression.RowsFrom;
import io.phenixdb.parser.tier.TieredTable;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.graph.PatternBinder;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Clause;
import io.phenixdb.planner.binder.scope.Column;
import io.phenixdb.planner.binder.scope.Namespace;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.scope.Relations;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.scope.Source;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.syntax.InSchema;
import io.phenixdb.planner.syntax.JoinsAfterComma;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rel.hint.RelHint;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlHint;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSampleSpec;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** Binds the FROM clause of one query. */
final class FromBinder {
  private final QueryBinder queries;
  private final ExpressionBinder binder;
  private final Algebra algebra;
  private final Scope outer;
  private final Predicate<String> wholeRows;
  private final Locking locking;

  /** An item of FROM, or a join of several, with the names that it defines. */
  record Bound(Relation rows, Namespace names) {}

  FromBinder(QueryBinder queries, Scope outer) {
    this(queries, outer, _ -> false, Locking.none());
  }

  /**
   * A binder for one clause.
   *
   * @param wholeRows tells the aliases of the items whose rows may be read as values
   */
  FromBinder(QueryBinder queries, Scope outer, Predicate<String> wholeRows, Locking locking) {
    this.wholeRows = wholeRows;
    this.locking = locking;
    this.queries = queries;
    this.binder = queries.expressions();
    this.algebra = binder.algebra();
    this.outer = outer;
  }

  /** The clause; one row without columns if there is none. */
  Bound bind(@Nullable SqlNode from) {
    return from == null
        ? new Bound(algebra.oneRow(), Namespace.EMPTY)
        : item(from, Namespace.EMPTY);
  }

  /**
   * One item.
   *
   * @param before the items to its left, which a function or a LATERAL subquery may read
   */
  Bound item(SqlNode node, Namespace before) {
    return item(node, before, "");
  }

  /** The same under an alias, which may be empty. */
  private Bound item(SqlNode node, Namespace before, String alias) {
    CancelPoint.check();
    Bound item = byKind(node, before, alias);
    binder.columns().recorder().noteItem(node, item.names());
    return item;
  }

  private Bound byKind(SqlNode node, Namespace before, String alias) {
    if (node instanceof SqlIdentifier name) {
      return table(name, List.of(), alias);
    }
    SqlCall call = (SqlCall) node;
    if (JoinsAfterComma.of(call) instanceof JoinsAfterComma joins && joins.groupingMatters()) {
      return afterComma(joins, before);
    }
    if (call instanceof SqlJoin join) {
      Bound left = item(join.getLeft(), before);
      return joined(outer, join, left, item(join.getRight(), before.and(left.names())));
    }
    if (call.isA(SqlKind.QUERY)) {
      return subquery(call, outer, alias);
    }
    if (call.getOperator() instanceof InSchema table) {
      return inSchema(item(call.operand(0), before), table.schema());
    }
    Scope lateral = outer.child(before, Clause.FROM);
    if (PatternBinder.isPattern(call)) {
      if (locking.modeOf(alias) != null) {
        locking.refuse("GRAPH_TABLE");
      }
      return query(PatternBinder.bind(call, lateral, binder, queries::selectList), "");
    }
    if (call.getOperator() == RowsFrom.INSTANCE || call.getOperator() == RecordColumns.INSTANCE) {
      return new TableFunctions(queries, lateral).bind(call);
    }
    return switch (call.getKind()) {
      case AS ->
          call.getOperator() == MergedAlias.INSTANCE
              ? withMergedAlias(item(call.operand(0), before), call)
              : aliased(
                  item(call.operand(0), before, call.<SqlIdentifier>operand(1).getSimple()), call);
      case TABLE_REF -> table(call.operand(0), hints(call.operand(1)), alias);
      case LATERAL ->
          call.operand(0).isA(SqlKind.QUERY)
              ? subquery(call.operand(0), lateral, alias)
              : new FromBinder(queries, lateral, wholeRows, locking)
                  .item(call.operand(0), Namespace.EMPTY, alias);
      case UNNEST, COLLECTION_TABLE -> {
        locking.requireUnnamed(alias);
        yield new TableFunctions(queries, lateral).bind(call);
      }
      case TABLESAMPLE -> sampled(item(call.operand(0), before, alias), call);
      default ->
          throw StatementErrors.unsupported(
              call, call.getOperator().getName() + " is not supported in FROM", null);
    };
  }

  /**
   * Joins the items behind a comma with each other first. Beyond the standard, ON may read the
   * items before the comma, and USING may name a column that only they have.
   */
  private Bound afterComma(JoinsAfterComma joins, Namespace before) {
    SqlJoin comma = joins.comma();
    Bound earlier = item(comma.getLeft(), before);
    Bound joined = item(comma.getRight(), before.and(earlier.names()));
    for (SqlCall step : joins.steps()) {
      SqlJoin join = (SqlJoin) MergedAlias.join(step);
      if (earlier != null && !hasUsedColumns(joined.names(), join)) {
        joined = new JoinBinder(binder, outer, comma, earlier, joined).bind();
        earlier = null;
      }
      Namespace beside = earlier == null ? Namespace.EMPTY : earlier.names();
      binder.columns().recorder().noteItem(join.getLeft(), joined.names());
      Bound right = item(join.getRight(), before.and(beside).and(joined.names()));
      joined = joined(outer.child(beside, Clause.FROM), join, joined, right);
      joined = step instanceof SqlJoin ? joined : withMergedAlias(joined, step);
    }
    return earlier == null ? joined : new JoinBinder(binder, outer, comma, earlier, joined).bind();
  }

  private Bound joined(Scope scope, SqlJoin join, Bound left, Bound right) {
    JoinType type = join.getJoinType();
    return new JoinBinder(
            binder,
            scope,
            join,
            type.generatesNullsOnLeft() ? withPresence(left) : left,
            type.generatesNullsOnRight() ? withPresence(right) : right)
        .bind();
  }

  /** Gives subqueries a column that tells a row of NULLs from one that an outer join lacks. */
  private Bound withPresence(Bound side) {
    Predicate<Source> needsOne =
        source ->
            source.table() == null
                && !source.optional()
                && !source.scalar()
                && wholeRows.test(source.alias());
    if (side.names().sources().stream().noneMatch(needsOne)) {
      return side;
    }
    RexNode always = binder.make().truth(true);
    RexInputRef present = algebra.newColumn(always.getType());
    Column marker = new Column(HiddenColumns.PRESENT, present);
    List<Source> sources =
        side.names().sources().stream()
            .map(source ->
                needsOne.test(source)
                    ? source.with(
                        Stream.concat(source.columns().stream(), Stream.of(marker)).toList())
                    : source)
            .toList();
    return new Bound(
        algebra.extend(side.rows(), Map.of(always, present)),
        new Namespace(sources, side.names().columns()));
  }

  private static boolean hasUsedColumns(Namespace side, SqlJoin join) {
    return !(join.getCondition() instanceof SqlNodeList used)
        || side.columns().stream()
            .map(Column::name)
            .toList()
            .containsAll(SqlIdentifier.simpleNames(used));
  }

  private static Bound inSchema(Bound item, String schema) {
    Source only = item.names().sources().getFirst();
    return new Bound(
        item.rows(),
        Namespace.of(new Source(only.alias(), schema, only.columns(), null, false, false)));
  }

  private Bound subquery(SqlNode query, Scope scope, String alias) {
    Bound item =
        query(
            queries.bind(
                locking.modeOf(alias) instanceof RowLock.Mode mode
                    ? RowLock.inherit(query, mode)
                    : query,
                scope),
            "");
    locking.addPassed(item.names().columns());
    return item;
  }

  private Bound table(SqlIdentifier name, List<RelHint> hints, String alias) {
    String known = alias.isEmpty() ? name.names.getLast() : alias;
    Scope.CommonTable common = outer.table(name);
    if (common != null) {
      refuseTiers(name, hints);
      locking.requireUnnamed(known);
      return query(common.read(name, outer), name.getSimple());
    }
    RowLock.Mode mode = locking.modeOf(known);
    Relations.Named named =
        mode == null
            ? binder.relations().read(name, hints)
            : binder.relations().readToLock(name, hints, mode);
    if (!hints.isEmpty() && !isStored(name, named)) {
      refuseTiers(name, hints);
    }
    Relation rows = binder.relation(named.rows());
    List<Column> columns = new ArrayList<>(columns(queries, named.rows(), rows));
    binder.columns().recorder().noteTable(name, columns);
    if (mode != null && named.table() instanceof TableDefinition table) {
      locking.addTable(table, columns, mode);
    }
    locking.addPassed(columns);
    List<String> order = named.order();
    if (!order.isEmpty()) {
      columns.sort(
          Comparator.comparingInt(column ->
              order.contains(column.name()) ? order.indexOf(column.name()) : order.size()));
    }
    return new Bound(
        rows,
        Namespace.of(
            new Source(
                name.names.getLast(), named.schema(), columns, named.table(), false, false)));
  }

  /** Whether a name means a table with segments, a partition of one, or the parent of some. */
  private boolean isStored(SqlIdentifier name, Relations.Named named) {
    TableDefinition table =
        named.table() == null
            ? new CatalogNames(binder.relations().context()).findTable(name)
            : named.table();
    return table != null && table.continuous() == null && !table.isForeign();
  }

  /** A stored definition keeps the meaning that it had, in which such a clause has no effect. */
  private void refuseTiers(SqlIdentifier name, List<RelHint> hints) {
    if (hints.stream().anyMatch(hint -> hint.hintName.equals(TieredTable.HINT))
        && binder.relations().context().definition() == null) {
      throw StatementErrors.unsupported(
          name,
          "FOR TIER needs a table that stores its rows, which " + name + " is not",
          "write it after the tables that this one reads");
    }
  }

  private Bound query(BoundQuery query, String alias) {
    Relation rows = binder.relation(query);
    return new Bound(rows, Namespace.of(new Source(alias, columns(queries, query, rows))));
  }

  /** The columns of a query, for the query around it. */
  static List<Column> columns(QueryBinder queries, BoundQuery query, Relation rows) {
    List<RexNode> values = queries.values(query, rows);
    return IntStream.range(0, values.size())
        .mapToObj(i ->
            new Column(
                query.columns().get(i).name(),
                values.get(i),
                query.columns().get(i).origin(),
                null,
                query.columns().get(i).computed(),
                query.columns().get(i).domainId()))
        .toList();
  }

  private static List<RelHint> hints(SqlNodeList written) {
    List<RelHint> hints = new ArrayList<>();
    for (SqlNode node : written) {
      SqlHint hint = (SqlHint) node;
      for (String tier :
          hint.getName().equals(TieredTable.HINT) ? hint.getOptionList() : List.<String>of()) {
        if (Arrays.stream(Tier.values()).noneMatch(known -> known.name().equalsIgnoreCase(tier))) {
          throw StatementErrors.at(
              hint,
              SqlState.UNDEFINED_OBJECT,
              "there is no tier \"" + tier + "\"; use HOT, WARM or COLD");
        }
      }
      hints.add(RelHint.builder(hint.getName()).hintOptions(hint.getOptionList()).build());
    }
    return hints;
  }

  /** An item under another name; its first visible columns may get other names too. */
  private static Bound aliased(Bound item, SqlCall as) {
    String alias = as.<SqlIdentifier>operand(1).getSimple();
    List<Source> sources = item.names().sources();
    Source only =
        sources.size() == 1
            ? sources.getFirst()
            : new Source(
                alias,
                item.names().columns().stream().filter(column -> !column.isHidden()).toList());
    Iterator<SqlNode> names = as.getOperandList().listIterator(2);
    List<Column> columns = new ArrayList<>();
    for (Column column : only.columns()) {
      /* The column of a function is named after the function, so it takes the alias. */
      boolean ofFunction = only.scalar() && columns.isEmpty() && column.name().equals(only.alias());
      columns.add(
          names.hasNext() && !column.isHidden()
              ? column.named(((SqlIdentifier) names.next()).getSimple())
              : ofFunction ? column.named(alias) : column);
    }
    if (names.hasNext()) {
      throw StatementErrors.at(
          names.next(),
          SqlState.INVALID_COLUMN_REFERENCE,
          alias + " has fewer columns than the " + (as.operandCount() - 2) + " names it gets");
    }
    /* The target of a modification has its own name as its alias, and a schema may qualify that. */
    String schema = alias.equals(only.alias()) ? only.schema() : null;
    return new Bound(
        item.rows(),
        Namespace.of(new Source(alias, schema, columns, only.table(), only.scalar(), false)));
  }

  /** {@code JOIN ... USING (...) AS alias}: the alias has the merged columns alone. */
  private static Bound withMergedAlias(Bound join, SqlCall as) {
    int merged =
        ((SqlNodeList) Objects.requireNonNull(as.<SqlJoin>operand(0).getCondition())).size();
    Source alias =
        new Source(
            as.<SqlIdentifier>operand(1).getSimple(), join.names().columns().subList(0, merged));
    return new Bound(join.rows(), join.names().and(new Namespace(List.of(alias), List.of())));
  }

  /** Each row passes with the given probability. SYSTEM takes or leaves runs of a table's rows. */
  private Bound sampled(Bound item, SqlCall call) {
    if (!(SqlLiteral.sampleValue(call.operand(1))
        instanceof SqlSampleSpec.SqlTableSampleSpec sample)) {
      throw StatementErrors.unsupported(
          call, "TABLESAMPLE SUBSTITUTE is not supported", "use BERNOULLI or SYSTEM");
    }
    if (sample.sampleRate.signum() < 0 || sample.sampleRate.compareTo(BigDecimal.ONE) > 0) {
      throw StatementErrors.at(
          call,
          SqlState.INVALID_ARGUMENT,
          "the percentage of TABLESAMPLE must be between 0 and 100");
    }
    Column rowId = Namespace.find(item.names().columns(), HiddenColumns.ROW_ID, call);
    if (sample.isRepeatable() && rowId == null) {
      throw StatementErrors.unsupported(
          call, "REPEATABLE takes samples of base tables alone", null);
    }
    RexNode chance =
        rowId == null || (sample.isBernoulli() && !sample.isRepeatable())
            ? binder.call("RANDOM", call)
            : binder.call(
                "$SEEDED_RANDOM",
                call,
                sample.isBernoulli()
                    ? rowId.value()
                    : binder.call(
                        "/", call, rowId.value(), binder.make().integer(ScanRequest.RUN_ROWS)),
                sample.isRepeatable()
                    ? binder.make().integer(sample.getRepeatableSeed())
                    : randomSeed());
    RexNode passes =
        binder
            .comparisons()
            .compare(
                SqlKind.LESS_THAN,
                chance,
                binder.coercion().literals().number(sample.sampleRate, false),
                call);
    return new Bound(algebra.filter(item.rows(), passes), item.names());
  }

  /** A subquery, so that all rows see the same number. */
  private RexNode randomSeed() {
    SqlNode scaled =
        SqlStdOperatorTable.MULTIPLY.createCall(
            SqlParserPos.ZERO, Trees.call("random"), Trees.number(Integer.MAX_VALUE));
    return binder.bind(
        Selects.of(List.of(Trees.cast(scaled, DataType.BIGINT)), null, null), Scope.root());
  }
}
