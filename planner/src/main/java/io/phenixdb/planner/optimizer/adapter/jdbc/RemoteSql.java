package io.phenixdb.planner.optimizer.adapter.jdbc;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.catalog.foreign.ForeignQuery;
import io.phenixdb.planner.catalog.foreign.SourceColumn;
import io.phenixdb.planner.catalog.foreign.SourceDialect;
import io.phenixdb.planner.catalog.foreign.SourceTable;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.rel2sql.RelToSqlConverter;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlString;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/** Writes a SELECT block in the dialect of its source, and makes its operator. Used once. */
final class RemoteSql {
  /** The index of the parameter that stands for a computed limit. */
  private static final int LIMIT = Integer.MAX_VALUE;

  private static final SqlParserPos ZERO = SqlParserPos.ZERO;

  private final RemoteSelect select;
  private final Capabilities source;
  private final List<Expression> parameters;
  private final List<RexNode> items = new ArrayList<>();
  private final List<ForeignQuery.Field> fields = new ArrayList<>();

  /** A key of ORDER BY. */
  record Key(RexNode sql, boolean descending, boolean nullsFirst, boolean nullable) {}

  /**
   * The order and the number of rows.
   *
   * @param limits values whose sum is the most rows that are wanted; empty for all rows
   */
  record Ordering(List<Key> keys, List<Expression> limits) {
    static final Ordering NONE = new Ordering(List.of(), List.of());
  }

  RemoteSql(RemoteSelect select, List<Expression> parameters) {
    this.select = select;
    this.source = select.capabilities();
    this.parameters = parameters;
  }

  /**
   * The operator that takes the place of a local one.
   *
   * @param needed the columns that are read; the others are NULL
   * @param confidential whether a later filter hides rows from the user
   */
  ForeignRel replace(
      RelNode local, ImmutableBitSet needed, Ordering ordering, boolean confidential) {
    List<Integer> outputs = new ArrayList<>();
    for (RelDataTypeField field : local.getRowType().getFieldList()) {
      outputs.add(
          needed.get(field.getIndex())
              ? output(
                  requireNonNull(select.columns().get(field.getIndex())),
                  field.getType().isNullable())
              : ForeignQuery.UNREAD);
    }
    boolean changes = outputs.contains(ForeignQuery.ROW_ID);
    // The key also tells an error which row it is about.
    List<Term> key = changes || !items.isEmpty() ? select.key() : List.of();
    List<Integer> keyFields = key.stream().map(term -> add(term, changes)).toList();
    SqlString text = text(ordering);
    List<Integer> indexes = Objects.requireNonNullElse(text.getDynamicParameters(), List.of());
    ForeignQuery query =
        new ForeignQuery(
            select.login(),
            select.relations().stream().map(ForeignRelation::table).toList(),
            text.getSql() + (changes && source.locksForUpdate() ? " FOR UPDATE" : ""),
            fields,
            outputs,
            key.stream().map(term -> requireNonNull(term.column())).toList(),
            keyFields,
            confidential);
    return new ForeignRel(
        local,
        rows(local, ordering),
        query,
        indexes.stream().filter(index -> index != LIMIT).map(parameters::get).toList(),
        indexes.contains(LIMIT) ? ordering.limits() : List.of());
  }

  private static double rows(RelNode local, Ordering ordering) {
    double rows =
        Objects.requireNonNullElse(
            local.getCluster().getMetadataQuery().getRowCount(local), SourceTable.UNKNOWN_ROWS);
    return constantLimit(ordering) instanceof Long limit ? Math.min(rows, limit) : rows;
  }

  private int output(Term term, boolean nullable) {
    return switch (term.role()) {
      case COLUMN, AGGREGATE, VALUE, COMPUTED -> add(term, !nullable);
      case ABSENT -> ForeignQuery.UNREAD;
      case MISSING ->
          throw new DatabaseException(
              SqlState.UNDEFINED_COLUMN, term.title() + " does not exist in the source");
      case ROW_ID -> {
        if (select.key().isEmpty()) {
          throw new DatabaseException(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
              "the rows of foreign table %s cannot be changed: its source has no key; give the columns that identify a row OPTIONS (key 'true')"
                  .formatted(select.relations().getFirst().table().name()));
        }
        yield ForeignQuery.ROW_ID;
      }
    };
  }

  /** The position of a term in the select list. */
  private int add(Term term, boolean notNull) {
    RexNode item =
        term.column() instanceof SourceColumn column
            ? Template.call(select.builder(), source.read(column), term.sql())
            : term.sql();
    for (int i = 0; i < items.size(); i++) {
      if (items.get(i).equals(item)
          && fields.get(i).type().equals(term.type())
          && (fields.get(i).notNull() || !notNull)) {
        return i;
      }
    }
    items.add(item);
    fields.add(new ForeignQuery.Field(term.title(), term.type(), notNull));
    return items.size() - 1;
  }

  /**
   * Calcite converts FROM and WHERE under one projection of all other expressions. These are then
   * dealt out to their clauses, so that the result is always a single block.
   */
  private SqlString text(Ordering ordering) {
    List<RexNode> groups = Objects.requireNonNullElse(select.groups(), List.of());
    List<RexNode> all = new ArrayList<>(items);
    all.addAll(groups);
    ordering.keys().forEach(key -> all.add(key.sql()));
    all.add(Template.call(select.builder(), select.groups() == null ? "1" : "COUNT(*)"));
    RelNode rows =
        select.where().isEmpty()
            ? select.from()
            : LogicalFilter.create(
                select.from(),
                RexUtil.flatten(
                    select.builder(),
                    RexUtil.composeConjunction(select.builder(), select.where())));
    SqlSelect block =
        new RelToSqlConverter(source.sql()).visitRoot(Plans.project(rows, all, null)).asSelect();
    List<SqlNode> nodes = block.getSelectList().stream().map(SqlUtil::stripAs).toList();
    block.setSelectList(
        selectList(items.isEmpty() ? List.of(nodes.getLast()) : nodes.subList(0, items.size())));
    int sorted = items.size() + groups.size();
    if (!groups.isEmpty()) {
      block.setGroupBy(Trees.list(nodes.subList(items.size(), sorted)));
    }
    if (!ordering.keys().isEmpty()) {
      block.setOrderBy(orderBy(ordering.keys(), nodes.subList(sorted, nodes.size())));
    }
    if (!ordering.limits().isEmpty()) {
      block.setFetch(
          constantLimit(ordering) instanceof Long limit
              ? SqlLiteral.createExactNumeric(limit.toString(), ZERO)
              : new SqlDynamicParam(LIMIT, ZERO));
    }
    return block.toSqlString(config ->
        config
            .withDialect(source.sql())
            .withAlwaysUseParentheses(false)
            .withSelectListItemsOnSeparateLines(false)
            .withClauseStartsLine(false)
            .withIndentation(0));
  }

  /** A computed item gets a name that no column has, or ORDER BY might take it for the column. */
  private SqlNodeList selectList(List<SqlNode> nodes) {
    SqlNodeList list = new SqlNodeList(ZERO);
    for (SqlNode node : nodes) {
      String alias = "c" + (list.size() + 1);
      while (select.from().getRowType().getField(alias, false, false) != null) {
        alias += "_";
      }
      list.add(node instanceof SqlIdentifier ? node : Trees.as(node, alias));
    }
    return list;
  }

  private SqlNodeList orderBy(List<Key> keys, List<SqlNode> nodes) {
    SqlNodeList list = new SqlNodeList(ZERO);
    for (int i = 0; i < keys.size(); i++) {
      Key key = keys.get(i);
      SqlNode item =
          key.descending() ? SqlStdOperatorTable.DESC.createCall(ZERO, nodes.get(i)) : nodes.get(i);
      if (key.nullable() && source.dialect() != SourceDialect.MYSQL) {
        item =
            (key.nullsFirst() ? SqlStdOperatorTable.NULLS_FIRST : SqlStdOperatorTable.NULLS_LAST)
                .createCall(ZERO, item);
      } else if (key.nullable()
          && source.sql().emulateNullDirection(nodes.get(i), key.nullsFirst(), key.descending())
              instanceof SqlNode nulls) {
        list.add(nulls);
      }
      list.add(item);
    }
    return list;
  }

  /** The limit if it is a small constant; else null. */
  private static @Nullable Long constantLimit(Ordering ordering) {
    long sum = 0;
    for (Expression part : ordering.limits()) {
      if (!(part instanceof Expression.Constant(Long rows, DataType _))
          || rows < 0
          || rows > Integer.MAX_VALUE) {
        return null;
      }
      sum += rows;
    }
    return ordering.limits().isEmpty() ? null : sum;
  }
}
