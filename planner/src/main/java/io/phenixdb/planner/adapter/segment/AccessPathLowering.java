package io.phenixdb.planner.adapter.segment;

import io.phenixdb.planner.builtin.TextFunction;
import io.phenixdb.planner.convention.PlanLowering;
import io.phenixdb.planner.expression.Expression;
import io.phenixdb.planner.physical.PhysicalPlan;
import io.phenixdb.planner.physical.PlanColumn;
import io.phenixdb.planner.physical.PlanNotes;
import io.phenixdb.planner.selectivity.KnownColumn;
import io.phenixdb.planner.type.TypeMapping;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.type.DataType;
import io.phenixdb.storage.type.TypeKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/**
 * Chooses how an access path is read: by a unique key, by a secondary index, or by a scan that
 * skips blocks.
 */
final class AccessPathLowering {
  /** Rows that a scan reads while one is looked up. */
  static final int ROWS_A_LOOKUP = 16;

  private AccessPath path;
  private final RelNode rel;
  private final PlanLowering lowering;

  AccessPathLowering(AccessPath path, RelNode rel, PlanLowering lowering) {
    this.path = path;
    this.rel = rel;
    this.lowering = lowering;
  }

  PhysicalPlan lower() {
    // What is stale of a continuous aggregate is less than an index finds over all of time.
    PhysicalPlan lookup = path.conjuncts().stream().anyMatch(ScanRanges::isStale) ? null : lookup();
    return lookup == null ? scan() : lookup;
  }

  /** How the rows that pass are found when a scan of all is not wanted. */
  PhysicalPlan.FilterAccess filterAccess() {
    return new PhysicalPlan.FilterAccess(ranges(), lookup());
  }

  /** Reads by a key or an index; null when none fits. */
  private @Nullable PhysicalPlan lookup() {
    Map<Integer, RexNode> equal = new HashMap<>();
    Map<Integer, List<RexNode>> equalConjuncts = new HashMap<>();
    KeptExpressions kept = KeptExpressions.of(path, lowering);
    if (kept != null) {
      equalConjuncts.putAll(kept.impliedConditions(path.conjuncts()));
      for (int condition : equalConjuncts.keySet()) {
        equal.put(condition, rexBuilder().makeLiteral(true));
      }
      path = path.withFilter(kept.replaced(java.util.Objects.requireNonNull(path.filter())));
    }
    for (RexNode conjunct : path.conjuncts()) {
      RexNode plain = withoutTextCast(conjunct);
      int field = Selectivity.equalField(plain);
      if (field >= 0 && field < path.table().columns().size()) {
        RexCall call = (RexCall) plain;
        RexNode constant =
            call.getOperands().get(0) instanceof RexInputRef
                ? call.getOperands().get(1)
                : call.getOperands().get(0);
        if (sameLayout(field, constant) || isPadded(field, constant)) {
          equal.putIfAbsent(field, constant);
          equalConjuncts.putIfAbsent(field, List.of(conjunct));
        }
      }
    }
    List<KeyDefinition> keys = path.table().keys();
    for (int key = 0; key < keys.size(); key++) {
      List<Integer> columns = keys.get(key).columns();
      if (equal.keySet().containsAll(columns)) {
        return lookup(
            key, null, columns, equal, equalConjuncts, "by unique key " + keys.get(key).name());
      }
    }
    for (LookupIndex index : indexes()) {
      if (equal.keySet().containsAll(index.columns())) {
        return lookup(
            -1, index, index.columns(), equal, equalConjuncts, "by " + index.description());
      }
    }
    return new KeyListLowering(path, this, lowering).lower(rel);
  }

  /** The table's indexes that are worth a lookup. */
  List<LookupIndex> indexes() {
    return lowering.context().catalog().lookupIndexesOf(path.table().id()).stream()
        .filter(this::isWorthALookup)
        .toList();
  }

  /** An index was made to be used; edges may all lead to a few vertices. */
  private boolean isWorthALookup(LookupIndex index) {
    return index instanceof IndexDefinition
        || new KnownColumn(path.optTable(), path.table(), index.columns().getFirst()).distinct()
            >= ROWS_A_LOOKUP;
  }

  /**
   * A key can be looked up when the constant has the column's type, so that no value is lost by a
   * cast.
   */
  boolean sameLayout(int field, RexNode constant) {
    DataType column = path.table().columns().get(field).type();
    DataType value = TypeMapping.expressionType(constant.getType());
    if (column.isCharacter()) {
      return value.isCharacter() && column.kind() != TypeKind.CHAR;
    }
    return switch (column.kind()) {
      case TINYINT, SMALLINT, INTEGER, BIGINT ->
          switch (value.kind()) {
            case TINYINT, SMALLINT, INTEGER, BIGINT -> true;
            default -> false;
          };
      default ->
          column.kind() == value.kind()
              && column.scale() == value.scale()
              && column.layout() == value.layout();
    };
  }

  /** {@code CAST(c AS VARCHAR) = 'x'} as {@code c = 'x'} for a column of type CHAR. */
  private RexNode withoutTextCast(RexNode conjunct) {
    if (conjunct.getKind() != SqlKind.EQUALS) {
      return conjunct;
    }
    RexCall equality = (RexCall) conjunct;
    List<RexNode> operands = new ArrayList<>();
    for (RexNode operand : equality.getOperands()) {
      boolean text =
          operand.getKind() == SqlKind.CAST
              && operand.getType().getSqlTypeName() == SqlTypeName.VARCHAR
              && operand.getType().getPrecision() == RelDataType.PRECISION_NOT_SPECIFIED
              && ((RexCall) operand).getOperands().getFirst() instanceof RexInputRef column
              && column.getType().getSqlTypeName() == SqlTypeName.CHAR;
      operands.add(text ? ((RexCall) operand).getOperands().getFirst() : operand);
    }
    return equality.clone(equality.getType(), operands);
  }

  /** Whether a column of type CHAR is compared with a text, which may lack its blanks. */
  private boolean isPadded(int field, RexNode constant) {
    return path.table().columns().get(field).type().kind() == TypeKind.CHAR
        && TypeMapping.expressionType(constant.getType()).isCharacter();
  }

  private Expression padded(Expression text, int field) {
    long length = path.table().columns().get(field).type().precision();
    return new Expression.Call(
        TextFunction.BLANK_PADDED,
        List.of(
            new Expression.Cast(text, DataType.VARCHAR, false),
            new Expression.Constant(length, DataType.BIGINT)),
        DataType.VARCHAR);
  }

  private PhysicalPlan lookup(
      int key,
      @Nullable LookupIndex index,
      List<Integer> keyColumns,
      Map<Integer, RexNode> equal,
      Map<Integer, List<RexNode>> equalConjuncts,
      String remark) {
    List<Expression> values = new ArrayList<>();
    List<RexNode> used = new ArrayList<>();
    for (int column : keyColumns) {
      RexNode constant = java.util.Objects.requireNonNull(equal.get(column));
      Expression value = lowering.expression(constant);
      values.add(isPadded(column, constant) ? padded(value, column) : value);
      used.addAll(java.util.Objects.requireNonNull(equalConjuncts.get(column)));
    }
    List<RexNode> rest = new ArrayList<>(path.conjuncts());
    rest.removeAll(used);
    Output output = output(rest);
    PlanNotes notes = lowering.notes(rel, remark);
    PhysicalPlan read =
        new PhysicalPlan.KeyLookup(
            path.table(),
            key,
            index,
            values,
            output.tableColumns(),
            path.tiers(),
            output.filter(),
            output.columns(),
            notes);
    return narrowed(read, output, notes);
  }

  private PhysicalPlan scan() {
    Output output = output(path.conjuncts());
    PlanNotes notes = lowering.notes(rel);
    PhysicalPlan read =
        new PhysicalPlan.SegmentScan(
            path.table(),
            output.tableColumns(),
            ranges(),
            path.tiers(),
            output.filter(),
            output.columns(),
            notes);
    return narrowed(read, output, notes);
  }

  private List<PhysicalPlan.Range> ranges() {
    return new ScanRanges(path, this, lowering, rexBuilder()).all();
  }

  private RexBuilder rexBuilder() {
    return rel.getCluster().getRexBuilder();
  }

  /**
   * What is read: the wanted columns, then those that only the filter needs.
   *
   * @param wanted how many of the columns are wanted above
   */
  record Output(
      List<Integer> tableColumns,
      List<PlanColumn> columns,
      @Nullable Expression filter,
      int wanted) {}

  Output output(List<RexNode> conjuncts) {
    List<Integer> tableColumns = new ArrayList<>(path.columns());
    RexNode condition =
        conjuncts.isEmpty() ? null : RexUtil.composeConjunction(rexBuilder(), conjuncts);
    Expression filter = null;
    if (condition != null) {
      RexNode positioned =
          condition.accept(
              new RexShuttle() {
                @Override
                public RexNode visitInputRef(RexInputRef reference) {
                  int column = AccessPath.column(path.table(), reference.getIndex());
                  int position = tableColumns.indexOf(column);
                  if (position < 0) {
                    position = tableColumns.size();
                    tableColumns.add(column);
                  }
                  return new RexInputRef(position, reference.getType());
                }
              });
      filter = lowering.expression(positioned);
    }
    AccessPath wide =
        new AccessPath(path.optTable(), path.table(), tableColumns, null, path.tiers());
    RelDataType rowType = SegmentScan.rowType(rel.getCluster().getTypeFactory(), wide);
    List<PlanColumn> named = lowering.columns(rowType);
    List<PlanColumn> columns = new ArrayList<>();
    for (int i = 0; i < tableColumns.size(); i++) {
      PlanColumn column = named.get(i);
      boolean hidden =
          tableColumns.get(i) >= 0 && path.table().columns().get(tableColumns.get(i)).isHidden();
      columns.add(
          hidden
              ? new PlanColumn(
                  path.table().columns().get(tableColumns.get(i)).title(),
                  column.type(),
                  column.nullable())
              : column);
    }
    return new Output(tableColumns, columns, filter, path.columns().size());
  }

  private PhysicalPlan narrowed(PhysicalPlan read, Output output, PlanNotes notes) {
    if (output.wanted() == output.tableColumns().size()) {
      return read;
    }
    List<Expression> kept = new ArrayList<>();
    for (int i = 0; i < output.wanted(); i++) {
      kept.add(new Expression.Column(i, output.columns().get(i).type()));
    }
    return new PhysicalPlan.Project(
        read, kept, output.columns().subList(0, output.wanted()), notes);
  }
}
