package io.phenixdb.planner.rewrite.time;

import static io.phenixdb.planner.syntax.Trees.and;
import static io.phenixdb.planner.syntax.Trees.list;
import static io.phenixdb.planner.syntax.Trees.number;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.expression.DistinctOn;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.planner.logical.lookup.TableNameShuttle;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * The query of a continuous aggregate, taken apart: each of its rows follows from the rows that one
 * table has in one bucket of time, and from other tables as a whole. Confined to one thread.
 */
public final class AggregateQuery {
  private static final Set<JoinType> JOINS =
      Set.of(JoinType.INNER, JoinType.LEFT, JoinType.CROSS, JoinType.COMMA);
  private static final Set<SqlKind> GROUPINGS =
      Set.of(SqlKind.ROLLUP, SqlKind.CUBE, SqlKind.GROUPING_SETS);

  /**
   * A table in FROM.
   *
   * @param optional whether a join gives rows without one of its own
   */
  record Input(TableDefinition table, String alias, boolean optional) {}

  private final Catalog catalog;
  private final SqlSelect select;
  private final List<Input> inputs = new ArrayList<>();
  private final int bucketOrdinal;
  private final Buckets buckets;
  private final Input timed;

  /**
   * Takes a query with full names apart.
   *
   * @throws DatabaseException 0A000 for one that cannot be kept up bucket by bucket
   */
  public AggregateQuery(String sql, Catalog catalog) {
    this.catalog = catalog;
    if (!(StoredSql.query(sql) instanceof SqlSelect one) || one.getFrom() == null) {
      throw refused(
          "is one SELECT from tables, without WITH, UNION, ORDER BY or LIMIT",
          "write those in the queries that read it");
    }
    this.select = one;
    addInputs(Objects.requireNonNull(one.getFrom()), false);
    calls().stream().skip(1).forEach(AggregateQuery::requireOfOneBucket);
    List<SqlNode> items = items();
    this.bucketOrdinal =
        IntStream.range(0, items.size())
            .filter(i -> Buckets.of(items.get(i)) != null)
            .findFirst()
            .orElseThrow(() ->
                refused(
                    "shows and groups by buckets of time",
                    "write SELECT TIME_BUCKET(INTERVAL '1' HOUR, column), ... GROUP BY 1"));
    this.buckets = Objects.requireNonNull(Buckets.of(items.get(bucketOrdinal)));
    this.timed = inputOf(buckets.time());
  }

  /** The query of a view that exists. */
  static AggregateQuery of(TableDefinition view, Catalog catalog) {
    return new AggregateQuery(Objects.requireNonNull(view.query()), catalog);
  }

  /** The error that a query is not what it has to be. */
  public static DatabaseException refused(String rule, String advice) {
    return new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "the query of a continuous aggregate " + rule + "; " + advice);
  }

  private void addInputs(SqlNode from, boolean optional) {
    if (from instanceof SqlJoin join) {
      if (!JOINS.contains(join.getJoinType()) || join.isNatural()) {
        throw refused(
            "joins tables by JOIN or LEFT JOIN, with ON or USING",
            "begin with the table whose time makes the buckets");
      }
      addInputs(join.getLeft(), optional);
      addInputs(join.getRight(), optional || join.getJoinType() == JoinType.LEFT);
      return;
    }
    boolean aliased = from.getKind() == SqlKind.AS && ((SqlCall) from).operandCount() == 2;
    SqlNode source = aliased ? ((SqlCall) from).operand(0) : from;
    TableDefinition table =
        source instanceof SqlIdentifier name && name.names.size() == 2
            ? catalog.table(new QualifiedName(name.names.get(0), name.names.get(1)))
            : null;
    if (table == null || table.name().schema().startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX)) {
      throw refused(
          "reads lasting tables and materialized views, which "
              + CanonicalText.of(source)
              + " is not",
          "name the tables themselves");
    }
    String alias =
        aliased ? ((SqlIdentifier) ((SqlCall) from).operand(1)).getSimple() : table.name().name();
    inputs.add(new Input(table, alias, optional));
  }

  private static void requireOfOneBucket(SqlCall call) {
    if (call.isA(SqlKind.QUERY) || call.getKind() == SqlKind.OVER) {
      throw refused(
          "has no subqueries and window functions", "write those in the queries that read it");
    }
    if (GROUPINGS.contains(call.getKind())
        || call.getOperator().getName().equalsIgnoreCase("TIME_BUCKET_GAPFILL")) {
      throw refused(
          "has no " + call.getOperator().getName().toUpperCase(Locale.ROOT),
          "write that in the queries that read it");
    }
  }

  private Input inputOf(SqlIdentifier time) {
    String column = time.names.getLast();
    for (Input input : inputs) {
      int ordinal = input.table().columnOrdinal(column);
      boolean named =
          time.isSimple() || time.names.get(time.names.size() - 2).equals(input.alias());
      if (named && ordinal >= 0 && !input.optional() && isTime(input.table(), ordinal)) {
        return input;
      }
    }
    throw refused(
        "cannot make its buckets of " + time,
        "take a column of a table that precedes any LEFT JOIN, or the buckets of another"
            + " continuous aggregate");
  }

  private static boolean isTime(TableDefinition table, int ordinal) {
    ColumnDefinition column = table.columns().get(ordinal);
    ContinuousAggregate continuous = table.continuous();
    return continuous == null
        ? SystemVersioning.words(table, column) == null && column.type().kind() != TypeKind.TIME
        : continuous.bucketColumnId() == column.id();
  }

  /** The query itself, then all calls in it. */
  public List<SqlCall> calls() {
    return Calls.within(select, SqlCall.class);
  }

  /** The names of columns in an expression. */
  static List<SqlIdentifier> columnsIn(SqlNode expression) {
    return Calls.within(expression, SqlIdentifier.class);
  }

  SqlSelect select() {
    return select;
  }

  /** The select list without its aliases. */
  List<SqlNode> items() {
    return select.getSelectList().stream().map(item -> SqlUtil.stripAs(item)).toList();
  }

  /** Whether the query has DISTINCT ON. */
  public boolean hasDistinctOn() {
    return !DistinctOn.keys(select.getQualify()).isEmpty();
  }

  /** The tables in FROM. */
  public List<TableDefinition> tables() {
    return inputs.stream().map(Input::table).toList();
  }

  /** The ordinal of the column that shows the buckets. */
  public int bucketOrdinal() {
    return bucketOrdinal;
  }

  Buckets buckets() {
    return buckets;
  }

  /** The input whose time makes the buckets. */
  Input timed() {
    return timed;
  }

  /** The column whose time makes the buckets. */
  ColumnDefinition time() {
    return timed.table().columns().get(timed.table().columnOrdinal(buckets.time().names.getLast()));
  }

  /** The bucket that a time of the base table falls into, through all views between. */
  SqlNode bucketOf(SqlNode time) {
    boolean direct = timed.table().continuous() == null;
    return buckets.bucketOf(direct ? time : of(timed.table(), catalog).bucketOf(time));
  }

  /** The base tables that the query depends on, that of the time first. */
  public List<ContinuousAggregate.Source> sources() {
    Set<ContinuousAggregate.Source> sources = new LinkedHashSet<>();
    ContinuousAggregate inner = timed.table().continuous();
    long gap = buckets.gap(time().type());
    if (inner == null) {
      sources.add(
          new ContinuousAggregate.Source(
              timed.table().id(), time().id(), gap, buckets.margin(time().type())));
    } else {
      ContinuousAggregate.Source base = inner.timed();
      sources.add(
          new ContinuousAggregate.Source(
              base.tableId(),
              base.timeColumnId(),
              gap,
              base.margin() + buckets.margin(time().type())));
      inner.sources().stream().skip(1).forEach(sources::add);
    }
    for (Input input : inputs) {
      if (!input.equals(timed)) {
        ContinuousAggregate other = input.table().continuous();
        if (other == null) {
          sources.add(whole(input.table().id()));
        } else {
          other.sources().forEach(source -> sources.add(whole(source.tableId())));
        }
      }
    }
    return List.copyOf(sources);
  }

  private static ContinuousAggregate.Source whole(long tableId) {
    return new ContinuousAggregate.Source(tableId, ContinuousAggregate.Source.NO_TIME, 0, 0);
  }

  /** The query with one more condition on the rows that it groups. */
  SqlSelect where(SqlNode condition) {
    SqlSelect copy = (SqlSelect) select.clone(SqlParserPos.ZERO);
    SqlNode own = select.getWhere();
    copy.setWhere(own == null ? condition : and(condition, own));
    return CopyingShuttle.copy(copy);
  }

  /** The same with other columns, grouped by some of them. */
  SqlNode where(SqlNode condition, List<SqlNode> columns, List<Integer> groupOrdinals) {
    SqlSelect other = where(condition);
    other.setSelectList(list(columns.stream().map(CopyingShuttle::copy).toList()));
    List<SqlNode> groups = groupOrdinals.stream().map(i -> number(i + 1L)).toList();
    other.setGroupBy(groups.isEmpty() ? null : list(groups));
    return other;
  }

  /** The query over what is stored of the continuous aggregates that it reads. */
  public SqlNode overStoredRows() {
    return TableNameShuttle.redirected(
        select,
        name -> {
          TableDefinition table =
              catalog.table(new QualifiedName(name.names.get(0), name.names.get(1)));
          return table == null || table.continuous() == null
              ? name
              : AggregateQueries.Part.STORED.identifier(table);
        });
  }
}
