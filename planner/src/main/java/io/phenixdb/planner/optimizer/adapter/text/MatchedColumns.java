package io.phenixdb.planner.optimizer.adapter.text;

import io.phenixdb.planner.catalog.builtin.SearchFunction;
import io.phenixdb.planner.logical.rel.OptimizerBarrier;
import io.phenixdb.planner.optimizer.estimate.ColumnOrigins;
import io.phenixdb.planner.optimizer.fact.SubqueryParameters;
import io.phenixdb.planner.optimizer.selectivity.KnownColumn;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/**
 * Gives each {@code MATCH (a, b) AGAINST (...)} of a plan the full-text index over its columns,
 * whose statistics the score needs. Without one it is 42704, with the statement that makes it.
 */
public final class MatchedColumns extends RelHomogeneousShuttle {
  private final Catalog catalog;
  private final SubqueryParameters subqueries;

  /** Equal calls must stay equal, so that one search serves a condition and an order. */
  private final Map<RexSubQuery, RexNode> parameters = new HashMap<>();

  /**
   * Looks for indexes in a catalog.
   *
   * @param subqueries gets those that find the rows whose texts weigh the words
   */
  public MatchedColumns(Catalog catalog, SubqueryParameters subqueries) {
    this.catalog = catalog;
    this.subqueries = subqueries;
  }

  @Override
  public RelNode visit(RelNode other) {
    RelNode rel = super.visit(other);
    return rel.accept(
        new RexShuttle() {
          @Override
          public RexNode visitCall(RexCall call) {
            return MatchCall.isScore(call) ? withIndex(call, rel) : super.visitCall(call);
          }

          @Override
          public RexNode visitSubQuery(RexSubQuery subquery) {
            RexSubQuery visited = (RexSubQuery) super.visitSubQuery(subquery);
            RelNode plan = visited.rel.accept(MatchedColumns.this);
            return plan.equals(visited.rel) ? visited : visited.clone(plan);
          }
        });
  }

  private RexNode withIndex(RexCall call, RelNode rel) {
    List<RexNode> texts =
        call.getOperands()
            .subList(
                SearchFunction.BEFORE_TEXTS,
                call.getOperands().size() - MatchCall.tenants(call).size());
    List<KnownColumn> columns = new ArrayList<>();
    for (RexNode text : texts) {
      KnownColumn column = text instanceof RexInputRef reference ? origin(rel, reference) : null;
      if (column == null
          || (!columns.isEmpty() && column.table().id() != columns.getFirst().table().id())) {
        throw new DatabaseException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "MATCH takes columns of one table that FROM names beside it, as they are stored");
      }
      columns.add(column);
    }
    TableDefinition table = columns.getFirst().table();
    List<Integer> ordinals = columns.stream().map(KnownColumn::ordinal).toList();
    TextIndexDefinition index = index(table, ordinals);
    RexBuilder builder = rel.getCluster().getRexBuilder();
    List<RexNode> operands = new ArrayList<>();
    operands.add(
        builder.makeLiteral(
            index.id(), builder.getTypeFactory().createSqlType(SqlTypeName.BIGINT)));
    operands.addAll(call.getOperands().subList(1, SearchFunction.BEFORE_TEXTS));
    index.columns().forEach(column -> operands.add(texts.get(ordinals.indexOf(column))));
    ColumnDefinition tenant = catalog.tenantColumn(table.id());
    operands.addAll(
        MatchedTenants.of(
            rel,
            ((RexInputRef) texts.getFirst()).getIndex(),
            tenant == null ? -1 : table.ordinalOf(tenant.id()),
            this::parameter));
    return call.clone(call.getType(), operands);
  }

  private RexNode parameter(RexSubQuery subquery) {
    return parameters.computeIfAbsent(subquery, _ -> subqueries.add(subquery, subquery.getType()));
  }

  private static @Nullable KnownColumn origin(RelNode rel, RexInputRef reference) {
    int field = reference.getIndex();
    for (RelNode input : rel.getInputs()) {
      int width = input.getRowType().getFieldCount();
      if (field < width) {
        return origin(input, field);
      }
      field -= width;
    }
    return null;
  }

  /**
   * Scores are computed from the texts, so the index also serves old versions of its table's rows.
   */
  private static @Nullable KnownColumn origin(RelNode rel, int field) {
    KnownColumn column = ColumnOrigins.of(rel, field);
    if (column != null) {
      return column;
    }
    return switch (rel) {
      case Project project ->
          RexUtil.removeNullabilityCast(
                      rel.getCluster().getTypeFactory(), project.getProjects().get(field))
                  instanceof RexInputRef reference
              ? origin(rel, reference)
              : null;
      case Filter filter -> origin(filter.getInput(), field);
      case OptimizerBarrier barrier -> origin(barrier.getInput(), field);
      case Join _, Correlate _ -> origin(rel, RexInputRef.of(field, rel.getRowType()));
      case Union union when union.getInputs().size() == 2 ->
          presentOf(origin(union.getInput(0), field), origin(union.getInput(1), field));
      default -> null;
    };
  }

  /** The first column if the second is the same one in its table's history; else null. */
  private static @Nullable KnownColumn presentOf(
      @Nullable KnownColumn present, @Nullable KnownColumn past) {
    return present != null
            && past != null
            && present.ordinal() == past.ordinal()
            && present.table().versioning() instanceof SystemVersioning versioning
            && versioning.historyTableId() == past.table().id()
        ? present
        : null;
  }

  private TextIndexDefinition index(TableDefinition table, List<Integer> ordinals) {
    List<TextIndexDefinition> fitting =
        catalog.textIndexesOf(table.id()).stream()
            .filter(index -> new HashSet<>(index.columns()).equals(new HashSet<>(ordinals)))
            .toList();
    if (!fitting.isEmpty()) {
      return fitting.stream()
          .filter(index -> index.predicate() == null)
          .findFirst()
          .orElse(fitting.getFirst());
    }
    String names =
        ordinals.stream()
            .map(ordinal -> table.columns().get(ordinal).name())
            .collect(Collectors.joining(", "));
    throw new DatabaseException(
        SqlState.UNDEFINED_OBJECT,
        "MATCH needs a full-text index over exactly these columns: CREATE FULLTEXT INDEX ON %s (%s)"
            .formatted(table.name(), names));
  }
}
