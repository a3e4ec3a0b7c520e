package io.phenixdb.planner.optimizer.adapter.jdbc;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.catalog.foreign.ForeignLogin;
import io.phenixdb.planner.catalog.foreign.ForeignOption;
import io.phenixdb.planner.catalog.foreign.SourceColumn;
import io.phenixdb.planner.catalog.foreign.SourceDialect;
import io.phenixdb.planner.catalog.foreign.SourceTable;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.table.Scans;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.schema.Table;
import org.apache.calcite.schema.impl.AbstractTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * One SELECT block of a source, in the making. Each operation returns null where its result would
 * need a nested query.
 *
 * @param relations the foreign tables of {@code from}
 * @param from scans of the source's tables, and their joins
 * @param where conjuncts over the columns of {@code from}
 * @param groups the keys of GROUP BY; null unless the block aggregates
 * @param columns for each column of the local operator its term; null if the source cannot compute
 *     it
 * @param key the key columns of the only table, as terms
 * @param secured whether a row security policy is among the conditions
 */
record RemoteSelect(
    List<ForeignRelation> relations,
    RelNode from,
    List<RexNode> where,
    @Nullable List<RexNode> groups,
    List<@Nullable Term> columns,
    List<Term> key,
    boolean secured) {

  /** All rows of a foreign table. */
  static RemoteSelect of(TableScan scan, ForeignRelation relation) {
    TableDefinition table = relation.table();
    SourceTable source = relation.source();
    List<SourceColumn> key = source.keyOf(table);
    List<SourceColumn> all =
        Stream.concat(source.columns().stream(), key.stream()).distinct().toList();
    RelNode from = scan(scan.getCluster(), source.name(), all);
    Capabilities capabilities = new Capabilities(relation.login().dialect());
    List<@Nullable Term> columns = new ArrayList<>();
    for (ColumnDefinition column : table.columns()) {
      SourceColumn found = source.find(table, column);
      columns.add(
          found == null
              ? placeholder(from, Term.Role.MISSING, title(table, column.name()))
              : new Term(
                  RexInputRef.of(all.indexOf(found), from.getRowType()),
                  Term.Role.COLUMN,
                  column.type(),
                  found,
                  capabilities.compares(found, column.type()),
                  title(table, column.name())));
    }
    columns.add(placeholder(from, Term.Role.ROW_ID, ""));
    while (columns.size() < scan.getRowType().getFieldCount()) {
      columns.add(placeholder(from, Term.Role.ABSENT, ""));
    }
    List<Term> keyTerms =
        key.stream()
            .map(each ->
                new Term(
                    RexInputRef.of(all.indexOf(each), from.getRowType()),
                    Term.Role.COLUMN,
                    each.type(),
                    each,
                    false,
                    title(table, each.name())))
            .toList();
    return new RemoteSelect(List.of(relation), from, List.of(), null, columns, keyTerms, false);
  }

  private static RelNode scan(
      RelOptCluster cluster, List<String> name, List<SourceColumn> columns) {
    RelDataTypeFactory.Builder row = cluster.getTypeFactory().builder();
    columns.forEach(column -> row.add(column.name(), Template.type(cluster.getRexBuilder())));
    Table table =
        new AbstractTable() {
          @Override
          public RelDataType getRowType(RelDataTypeFactory types) {
            return row.build();
          }
        };
    return Scans.of(cluster, name, table, List.of());
  }

  private static String title(TableDefinition table, String column) {
    return "column \"" + column + "\" of foreign table " + table.name();
  }

  private static Term placeholder(RelNode from, Term.Role role, String title) {
    return new Term(
        Template.call(from.getCluster().getRexBuilder(), "NULL"),
        role,
        DataType.BIGINT,
        null,
        false,
        title);
  }

  RexBuilder builder() {
    return from.getCluster().getRexBuilder();
  }

  ForeignLogin login() {
    return relations.getFirst().login();
  }

  Capabilities capabilities() {
    return new Capabilities(login().dialect());
  }

  /** Whether the source may compute more than the columns of a table. */
  boolean computes() {
    return login().dialect() != SourceDialect.OTHER
        && ForeignOption.PUSHDOWN.isOn(login().server().options(), true);
  }

  /** Whether conditions, joins and aggregates can still be added. */
  boolean isOpen() {
    return groups == null && computes();
  }

  /**
   * Whether the source returns some columns. Arithmetic is left to the local projection, and rows
   * are changed only through a scan of their table alone.
   */
  boolean returns(ImmutableBitSet needed) {
    return needed.asList().stream()
        .allMatch(index ->
            columns.get(index) instanceof Term term
                && switch (term.role()) {
                  case COLUMN, AGGREGATE, ABSENT, MISSING -> true;
                  case ROW_ID -> relations.size() == 1;
                  case VALUE, COMPUTED -> false;
                });
  }

  RemoteSelect withColumns(List<@Nullable Term> others) {
    return new RemoteSelect(relations, from, where, groups, others, key, secured);
  }

  RemoteSelect filtered(List<RexNode> conjuncts) {
    return new RemoteSelect(
        relations, from, concat(where, conjuncts), groups, columns, key, secured);
  }

  RemoteSelect asSecured() {
    return new RemoteSelect(relations, from, where, groups, columns, key, true);
  }

  RemoteSelect grouped(List<RexNode> keys, List<@Nullable Term> results) {
    return new RemoteSelect(relations, from, where, keys, results, List.of(), secured);
  }

  /**
   * The inner or left join with a block of one table.
   *
   * @param on translates the condition, given a block with the columns of both sides
   */
  @Nullable RemoteSelect joined(
      RemoteSelect right, boolean outer, Function<RemoteSelect, @Nullable RexNode> on) {
    if (!isOpen()
        || !right.isOpen()
        || right.relations.size() > 1
        || !login().equals(right.login())) {
      return null;
    }
    int shift = from.getRowType().getFieldCount();
    List<@Nullable Term> both = new ArrayList<>(columns);
    for (Term term : right.columns) {
      // An outer join makes its columns NULL, but no constant.
      boolean usable = term != null && !(outer && term.role() == Term.Role.VALUE);
      both.add(usable ? requireNonNull(term).with(RexUtil.shift(term.sql(), shift)) : null);
    }
    boolean anySecured = secured || right.secured;
    RexNode condition =
        on.apply(new RemoteSelect(relations, from, where, null, both, List.of(), anySecured));
    if (condition == null) {
      return null;
    }
    List<RexNode> rightWhere =
        right.where.stream().map(each -> RexUtil.shift(each, shift)).toList();
    RelNode join =
        Plans.join(
            from,
            outer ? JoinRelType.LEFT : JoinRelType.INNER,
            right.from,
            RexUtil.composeConjunction(
                builder(), concat(List.of(condition), outer ? rightWhere : List.of())));
    return new RemoteSelect(
        concat(relations, right.relations),
        join,
        outer ? where : concat(where, rightWhere),
        null,
        both,
        List.of(),
        anySecured);
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
