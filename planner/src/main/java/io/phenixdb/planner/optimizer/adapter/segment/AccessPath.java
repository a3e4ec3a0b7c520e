package io.phenixdb.planner.optimizer.adapter.segment;

import io.phenixdb.parser.tier.TieredTable;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.optimizer.fact.ValueForms;
import io.phenixdb.planner.optimizer.selectivity.KnownColumn;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.IndexAccess;
import io.phenixdb.planner.plan.physical.KeyCondition;
import io.phenixdb.planner.security.policy.SecuredScan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.IndexPrefix;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptTable;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.hint.RelHint;
import org.apache.calcite.rel.logical.LogicalTableScan;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * A subtree that reads one base table: a scan with filters and column-picking projections above it.
 *
 * @param optTable the table in the plan
 * @param table its definition
 * @param columns the subtree's output: ordinals of table columns, or pseudo-columns of {@link
 *     ScanRequest}
 * @param filter conjunction of the filters over all fields of the table in the plan, or null
 * @param tiers tiers to read
 */
public record AccessPath(
    RelOptTable optTable,
    TableDefinition table,
    List<Integer> columns,
    @Nullable RexNode filter,
    Set<Tier> tiers) {

  /** In the order in which {@link HiddenColumns} has them. */
  private static final List<Integer> PSEUDO_COLUMNS =
      List.of(ScanRequest.ROW_ID, ScanRequest.TIER, ScanRequest.WRITTEN, ScanRequest.LAST_READ);

  /** The access path of a subtree, or null when it is anything else. */
  public static @Nullable AccessPath of(RelNode rel) {
    RelNode node = rel.stripped();
    return switch (node) {
      case LogicalTableScan scan -> ofScan(scan, null);
      case SecuredScan scan -> ofScan(scan, scan.condition());
      case SegmentScan scan -> scan.path();
      case Filter filter -> {
        AccessPath path = of(filter.getInput());
        yield path == null || !isPlain(filter.getCondition()) ? null : path.filtered(filter);
      }
      case Project project -> {
        AccessPath path = of(project.getInput());
        yield path == null || RexOver.containsOver(project.getProjects(), null)
            ? null
            : path.projected(project);
      }
      default -> null;
    };
  }

  private static boolean isPlain(RexNode condition) {
    return RexUtil.SubQueryFinder.find(condition) == null
        && !RexUtil.containsCorrelation(condition);
  }

  private static @Nullable AccessPath ofScan(TableScan scan, @Nullable RexNode filter) {
    TableDefinition table = scan.getTable().unwrap(TableDefinition.class);
    if (table == null) {
      return null;
    }
    List<Integer> columns = new ArrayList<>();
    for (int field = 0; field < scan.getRowType().getFieldCount(); field++) {
      columns.add(column(table, field));
    }
    return new AccessPath(scan.getTable(), table, columns, filter, tiers(scan.getHints()));
  }

  private AccessPath filtered(Filter above) {
    RexNode shifted = onFields(above.getCondition());
    RexNode all =
        filter == null
            ? shifted
            : RexUtil.composeConjunction(
                above.getCluster().getRexBuilder(), List.of(filter, shifted));
    return new AccessPath(optTable, table, columns, all, tiers);
  }

  /** The same with another filter over the fields of the table in the plan. */
  public AccessPath withFilter(RexNode other) {
    return new AccessPath(optTable, table, columns, other, tiers);
  }

  /** The same without some conjuncts of its filter. */
  public AccessPath without(List<RexNode> conditions, RexBuilder builder) {
    List<RexNode> rest = new ArrayList<>(conjuncts());
    rest.removeAll(conditions);
    return new AccessPath(
        optTable, table, columns, RexUtil.composeConjunction(builder, rest, true), tiers);
  }

  /** The same rows with one more column or pseudo-column of the table. */
  public AccessPath withColumn(int column) {
    return new AccessPath(
        optTable,
        table,
        Stream.concat(columns.stream(), Stream.of(column)).toList(),
        filter,
        tiers);
  }

  /** The same rows without any columns. */
  public AccessPath withoutColumns() {
    return withColumns(List.of());
  }

  /** The same rows with some of their columns, given by their places in {@link #columns}. */
  public AccessPath withColumns(List<Integer> places) {
    return new AccessPath(
        optTable, table, places.stream().map(columns::get).toList(), filter, tiers);
  }

  private @Nullable AccessPath projected(Project project) {
    List<Integer> picked = new ArrayList<>();
    for (RexNode expression : project.getProjects()) {
      if (!(expression instanceof RexInputRef reference)) {
        return null;
      }
      picked.add(columns.get(reference.getIndex()));
    }
    return new AccessPath(optTable, table, picked, filter, tiers);
  }

  /** An expression over this path's output, over the fields of the table in the plan. */
  public RexNode onFields(RexNode expression) {
    return expression.accept(
        new org.apache.calcite.rex.RexShuttle() {
          @Override
          public RexNode visitInputRef(RexInputRef reference) {
            return new RexInputRef(field(columns.get(reference.getIndex())), reference.getType());
          }
        });
  }

  /** The field of a table column or pseudo-column in the plan's row type of the table. */
  public int field(int column) {
    return column >= 0 ? column : table.columns().size() + PSEUDO_COLUMNS.indexOf(column);
  }

  /** The table column or pseudo-column of a field. */
  public static int column(TableDefinition table, int field) {
    int own = table.columns().size();
    if (field < own) {
      return field;
    }
    return PSEUDO_COLUMNS.get(field - own);
  }

  /** The table column behind a field of the table in the plan; null for a pseudo-column. */
  public @Nullable KnownColumn knownField(int field) {
    return field < table.columns().size() ? new KnownColumn(optTable, table, field) : null;
  }

  /** The one value that the filter leaves a table column, in the column's form; or null. */
  public @Nullable Expression constantOf(int column, PlanLowering lowering) {
    for (RexNode conjunct : conjuncts()) {
      if (conjunct.getKind() == SqlKind.EQUALS
          && table.columns().get(column).type().kind() != TypeKind.CHAR
          && new KeyConditions(table, List.of(column)).of(lowering.expression(conjunct))
              instanceof KeyCondition.Compare compare
          && !(compare.value() instanceof Expression.Cast cast
              && !ValueForms.isWidening(cast.operand().type(), cast.type()))) {
        return compare.value();
      }
    }
    return null;
  }

  /** An index with the columns of another and one more, which the filter bounds; or null. */
  public @Nullable IndexAccess rangeAfter(LookupIndex prefix, PlanLowering lowering) {
    Catalog catalog = lowering.context().catalog();
    // A lookup finds the rows of many keys with one call to a shard, and a range of one key.
    if (filter == null || catalog.sharding().hasShards()) {
      return null;
    }
    int width = prefix.columns().size();
    for (IndexPrefix index : TableIndexes.of(table, catalog)) {
      if (index.columns().size() > width
          && index.columns().subList(0, width).equals(prefix.columns())
          && !TableIndexes.isPartial(table, index)
          && IndexMethod.of(table, index) == IndexMethod.ORDERED) {
        KeyCondition condition =
            new KeyConditions(table, index.columns()).of(lowering.expression(filter));
        if (KeyConditions.bounds(condition, width)) {
          return new IndexAccess(index, condition);
        }
      }
    }
    return null;
  }

  /** The fields that the filter equates with something constant. */
  public Set<Integer> fixedColumns() {
    Set<Integer> fields = new HashSet<>();
    conjuncts().forEach(conjunct -> fields.add(Selectivity.equalField(conjunct)));
    fields.remove(-1);
    return fields;
  }

  /**
   * A hash of the table and the columns that the filter reads; 0 without a filter. Literals and
   * parameters lead to different forms of one condition, so the operators do not count.
   */
  public long signature() {
    return filter == null
        ? 0
        : (table.id() << Integer.SIZE) + RelOptUtil.InputFinder.bits(filter).asList().hashCode();
  }

  /** The conjuncts of the filter. */
  public List<RexNode> conjuncts() {
    return filter == null ? List.of() : RelOptUtil.conjunctions(filter);
  }

  private static Set<Tier> tiers(List<RelHint> hints) {
    Set<Tier> tiers = EnumSet.allOf(Tier.class);
    for (RelHint hint : hints) {
      if (hint.hintName.equals(TieredTable.HINT)) {
        Set<Tier> named = EnumSet.noneOf(Tier.class);
        for (String option : hint.listOptions) {
          named.add(tier(option));
        }
        tiers.retainAll(named);
      }
    }
    return tiers;
  }

  private static Tier tier(String name) {
    try {
      return Tier.valueOf(name.toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException e) {
      throw new DatabaseException(
          SqlState.UNDEFINED_OBJECT, "there is no tier \"" + name + "\"; use HOT, WARM or COLD", e);
    }
  }

  /**
   * Renumbers the fields of the table as places in a list of its columns, behind an offset. Missing
   * columns are appended.
   */
  public RexShuttle placedIn(List<Integer> read, int offset) {
    return Rewrites.moved(field -> {
      int column = column(table, field);
      if (!read.contains(column)) {
        read.add(column);
      }
      return offset + read.indexOf(column);
    });
  }
}
