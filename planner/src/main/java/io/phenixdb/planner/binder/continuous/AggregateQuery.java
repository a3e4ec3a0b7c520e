package io.phenixdb.planner.binder.continuous;

import static io.phenixdb.planner.syntax.Trees.and;
import static io.phenixdb.planner.syntax.Trees.as;
import static io.phenixdb.planner.syntax.Trees.cast;
import static io.phenixdb.planner.syntax.Trees.list;
import static io.phenixdb.planner.syntax.Trees.name;
import static io.phenixdb.planner.syntax.Trees.number;
import static io.phenixdb.planner.syntax.Trees.truth;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.planner.binder.macro.ItemNames;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.lookup.TableNameShuttle;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.util.Litmus;
import org.jspecify.annotations.Nullable;

/**
 * The query of a continuous aggregate, taken apart: each of its rows follows from the rows that one
 * table has in one bucket of time, and from other tables as a whole. Confined to one thread.
 */
public final class AggregateQuery {
  private static final Set<JoinType> JOINS =
      Set.of(JoinType.INNER, JoinType.LEFT, JoinType.CROSS, JoinType.COMMA);

  /**
   * A table in FROM.
   *
   * @param optional whether a join gives rows without one of its own
   */
  record Input(TableDefinition table, String alias, boolean optional) {}

  private final String sql;
  private final Catalog catalog;
  private final SqlSelect select;
  private final List<Input> inputs = new ArrayList<>();
  private final SelectLineage lineage;
  private final int bucketOrdinal;
  private final Buckets buckets;
  private final Input timed;
  private final ColumnDefinition time;

  /** The query of {@link #timed}, if that is a continuous aggregate. */
  private final @Nullable AggregateQuery inner;

  /**
   * Binds a query with full names.
   *
   * @param showsBuckets which of the items may be taken for the buckets
   */
  private AggregateQuery(
      String sql, PlanningContext context, QueryPlanning planning, IntPredicate showsBuckets) {
    this.sql = sql;
    this.catalog = context.catalog();
    if (!(StoredSql.query(sql) instanceof SqlSelect one) || one.getFrom() == null) {
      throw refused(
          "is one SELECT from tables, without WITH, UNION, ORDER BY or LIMIT",
          "write those in the queries that read it");
    }
    this.select = one;
    addInputs(Objects.requireNonNull(one.getFrom()), false);
    SelectLineage bound =
        new SelectLineage(planning.described(CopyingShuttle.copy(overStoredRows())));
    this.lineage = bound;
    this.bucketOrdinal =
        IntStream.range(0, bound.items().size())
            .filter(showsBuckets)
            .filter(i ->
                Buckets.of(bound.items().get(i)) instanceof Buckets each
                    && isTime(bound.source(each.time())))
            .findFirst()
            .orElseThrow(() ->
                refused(
                    "shows TIME_BUCKET or DATE_TRUNC of a column, with a constant width",
                    "take a column of a table that precedes any LEFT JOIN, or the buckets of"
                        + " another continuous aggregate"));
    this.buckets = Objects.requireNonNull(Buckets.of(bound.items().get(bucketOrdinal)));
    SelectLineage.Source source = Objects.requireNonNull(bound.source(buckets.time()));
    this.timed = inputs.get(source.input());
    this.time = timed.table().columns().get(timed.table().columnOrdinal(source.column()));
    this.inner = timed.table().continuous() == null ? null : of(timed.table(), context, planning);
  }

  /**
   * The query of a new view.
   *
   * @throws DatabaseException 0A000 for one that cannot be kept up bucket by bucket
   */
  public static AggregateQuery of(String sql, PlanningContext context, QueryPlanning planning) {
    AggregateQuery query = new AggregateQuery(sql, context, planning, _ -> true);
    if (query.lineage.combinesGroups()) {
      throw refused(
          "has no subqueries, window functions, DISTINCT ON or grouping sets",
          "write those in the queries that read it");
    }
    return query;
  }

  /** The query of a view that exists. */
  public static AggregateQuery of(
      TableDefinition view, PlanningContext context, QueryPlanning planning) {
    PlanningContext inside = context.unrestricted().insideQuery(view);
    int ordinal = view.ordinalOf(Objects.requireNonNull(view.continuous()).bucketColumnId());
    return new AggregateQuery(
        Objects.requireNonNull(view.query()), inside, planning.in(inside), i -> i == ordinal);
  }

  /** A copy of the query with a further item at its end. */
  public SqlNode withItem(SqlNode item) {
    SqlSelect copy = (SqlSelect) CopyingShuttle.copy(select);
    copy.getSelectList().add(item);
    return copy;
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

  /** Whether every row has a column, and writers record its values. */
  private boolean isTime(SelectLineage.@Nullable Source source) {
    if (source == null
        || source.input() >= inputs.size()
        || inputs.get(source.input()).optional()) {
      return false;
    }
    TableDefinition table = inputs.get(source.input()).table();
    int ordinal = table.columnOrdinal(source.column());
    return table.continuous() instanceof ContinuousAggregate continuous
        ? ordinal == table.ordinalOf(continuous.bucketColumnId())
        : ordinal >= 0 && SystemVersioning.words(table, table.columns().get(ordinal)) == null;
  }

  /** The query itself, then all calls in it. */
  public List<SqlCall> calls() {
    return Calls.within(select, SqlCall.class);
  }

  /** The select list without its aliases. */
  List<SqlNode> items() {
    return select.getSelectList().stream().map(item -> SqlUtil.stripAs(item)).toList();
  }

  /** The ordinals of the items that show the keys; none if a key is not shown. */
  List<Integer> keyOrdinals() {
    List<Integer> ordinals =
        lineage.keys().stream()
            .map(key ->
                Buckets.unconverted(key).equals(buckets.call())
                    ? bucketOrdinal
                    : lineage.items().indexOf(key))
            .toList();
    return ordinals.contains(-1) ? List.of() : ordinals;
  }

  /** The ordinals of the keys if each row is one group of its input's rows; else none. */
  List<Integer> additiveKeys() {
    List<Integer> keys = keyOrdinals();
    return keys.contains(bucketOrdinal) && !lineage.changesGroups() ? keys : List.of();
  }

  /**
   * The query with buckets that are dates, where DATE_TRUNC makes them midnight in the session's
   * zone; else null. A view must have the same rows for all of its readers.
   */
  public @Nullable SqlNode withBucketsAsDates() {
    if (!buckets.areMidnightsOfSession()) {
      return null;
    }
    SqlNode day = cast(name(timed.alias(), time.name()), DataType.TIMESTAMP);
    String label = Objects.requireNonNull(ItemNames.of(select.getSelectList().get(bucketOrdinal)));
    SqlSelect dated = CopyingShuttle.copy(select);
    dated.getSelectList().set(bucketOrdinal, as(cast(ownBucketOf(day), DataType.DATE), label));
    List<Integer> keys = keyOrdinals();
    if (!keys.isEmpty()) {
      dated.setGroupBy(list(keys.stream().map(i -> number(i + 1L)).toList()));
    } else if (dated.getGroup() instanceof SqlNodeList groups) {
      SqlNode item = items().get(bucketOrdinal);
      groups.replaceAll(
          key -> item.equalsDeep(key, Litmus.IGNORE) ? number(bucketOrdinal + 1L) : key);
    }
    return dated;
  }

  /** The query of the view whose buckets make these, or null if a table's time does. */
  @Nullable AggregateQuery inner() {
    return inner;
  }

  /** Whether its buckets are made of those of another continuous aggregate. */
  public boolean readsBuckets() {
    return inner != null;
  }

  /** The conditions of its joins, with the lists of USING, and of its WHERE. */
  List<SqlNode> conditions() {
    return Stream.concat(
            Calls.within(Objects.requireNonNull(select.getFrom()), SqlJoin.class).stream()
                .flatMap(join -> Stream.ofNullable(join.getCondition())),
            Stream.ofNullable(select.getWhere()))
        .toList();
  }

  /** Whether it and the queries below name only plain columns, unlike whole rows or hidden ones. */
  public boolean readsPlainColumns() {
    return (inner == null || inner.readsPlainColumns())
        && Stream.concat(items().stream(), conditions().stream())
            .flatMap(each -> Calls.within(each, SqlIdentifier.class).stream())
            .filter(name -> !name.isStar() || name.names.size() > 1)
            .allMatch(name -> inputs.stream().anyMatch(input -> isShown(input.table(), name)));
  }

  private static boolean isShown(TableDefinition table, SqlIdentifier column) {
    int ordinal = table.columnOrdinal(column.names.getLast());
    return ordinal >= 0 && !table.columns().get(ordinal).isHidden();
  }

  /** Some columns of the query, grouped by some of them, over other rows of the base table. */
  SqlNode over(SqlNode baseRows, List<SqlNode> columns, List<Integer> groupOrdinals) {
    SqlNode rows = as(baseRows, timed.alias());
    if (inner != null) {
      List<Integer> shown = Rollups.usableOrdinals(inner);
      rows =
          as(
              inner.over(
                  baseRows,
                  shown.stream().map(inner.items()::get).toList(),
                  inner.additiveKeys().stream().map(shown::indexOf).toList()),
              timed.alias(),
              shown.stream().map(i -> timed.table().columns().get(i).name()).toList());
    }
    SqlSelect other =
        (SqlSelect)
            Calls.withNames(where(truth(true), columns, groupOrdinals), this::withoutSchema);
    other.setFrom(replaced(Objects.requireNonNull(other.getFrom()), inputs.indexOf(timed), rows));
    return other;
  }

  /** The rows that take the place of the timed table have its alias, and no schema. */
  private SqlNode withoutSchema(SqlIdentifier name) {
    List<String> table = List.of(timed.table().name().schema(), timed.alias());
    return name.names.size() == 3 && name.names.subList(0, 2).equals(table)
        ? name.getComponent(1, 3)
        : name;
  }

  /** A FROM clause with another item in the place of one of its tables, counted from 0. */
  private static SqlNode replaced(SqlNode from, int position, SqlNode item) {
    if (!(from instanceof SqlJoin join)) {
      return item;
    }
    int left = Calls.within(join.getLeft(), SqlJoin.class).size() + 1;
    SqlJoin copy = (SqlJoin) join.clone(SqlParserPos.ZERO);
    if (position < left) {
      copy.setLeft(replaced(join.getLeft(), position, item));
    } else {
      copy.setRight(replaced(join.getRight(), position - left, item));
    }
    return copy;
  }

  /** The text of the query. */
  public String sql() {
    return sql;
  }

  /** The tables in FROM. */
  public List<TableDefinition> tables() {
    return inputs.stream().map(Input::table).toList();
  }

  /** Those whose time does not make the buckets. */
  public List<TableDefinition> joinedTables() {
    return inputs.stream().filter(input -> !input.equals(timed)).map(Input::table).toList();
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
    return time;
  }

  /** The item that shows the buckets, with another time in the place of its column. */
  SqlNode ownBucketOf(SqlNode other) {
    SqlNode item = items().get(bucketOrdinal);
    Set<SqlNode> columns = Collections.newSetFromMap(new IdentityHashMap<>());
    columns.addAll(Calls.within(item, SqlIdentifier.class));
    return CopyingShuttle.copy(
        Calls.withNames(item, name -> columns.contains(name) ? other : name));
  }

  /** The bucket that a time of the base table falls into, through all views between. */
  SqlNode bucketOf(SqlNode baseTime) {
    return ownBucketOf(inner == null ? baseTime : inner.bucketOf(baseTime));
  }

  /** The base tables that the query depends on, that of the time first. */
  public List<ContinuousAggregate.Source> sources() {
    Set<ContinuousAggregate.Source> sources = new LinkedHashSet<>();
    ContinuousAggregate below = timed.table().continuous();
    long gap = buckets.gap();
    if (below == null) {
      sources.add(
          new ContinuousAggregate.Source(timed.table().id(), time().id(), gap, buckets.margin()));
    } else {
      ContinuousAggregate.Source base = below.timed();
      sources.add(
          new ContinuousAggregate.Source(
              base.tableId(), base.timeColumnId(), gap, base.margin() + buckets.margin()));
      below.sources().stream().skip(1).forEach(sources::add);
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

  /** The query with one more condition and other columns, grouped by some of them. */
  SqlSelect where(SqlNode condition, List<SqlNode> columns, List<Integer> groupOrdinals) {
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
