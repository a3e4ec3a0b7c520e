package io.phenixdb.planner.optimizer.adapter.segment;

import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.TextFunction;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.optimizer.selectivity.KnownColumn;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.IndexAccess;
import io.phenixdb.planner.plan.physical.IndexOrder;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.physical.PlanNotes;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.planner.plan.verification.Rule;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.IndexPrefix;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.PartialIndexKeys;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/**
 * Chooses how an access path is read: by a lookup of a whole key, by ranges of indexes, or by a
 * scan that skips blocks.
 */
final class AccessPathLowering {
  /** Rows that a scan reads while one is looked up. */
  static final int ROWS_A_LOOKUP = 16;

  /** So few rows are read through an index however small the table is. */
  private static final int FEW_ROWS = 64;

  private final AccessPath path;
  private final RelNode rel;
  private final PlanLowering lowering;
  private final @Nullable KeptExpressions kept;

  /** The conditions of partial indexes that all rows satisfy, with the conjuncts that say so. */
  private final Map<Integer, List<RexNode>> implied;

  AccessPathLowering(AccessPath path, RelNode rel, PlanLowering lowering) {
    this.rel = rel;
    this.lowering = lowering;
    KeptExpressions all =
        Rule.KEPT_EXPRESSION.isEnabled() ? KeptExpressions.of(path, lowering) : null;
    this.implied = all == null ? Map.of() : all.impliedConditions(path.conjuncts());
    this.kept = all == null || implied.isEmpty() ? all : all.assuming(implied.keySet(), path);
    RexNode filter = path.filter();
    this.path =
        kept == null || filter == null
            ? path
            : path.withFilter(
                kept.replaced(filter, implied.keySet(), rel.getCluster().getRexBuilder()));
    if (!implied.isEmpty() || !Objects.equals(filter, this.path.filter())) {
      Rule.KEPT_EXPRESSION.count();
    }
  }

  PhysicalPlan lower() {
    if (path.filter() == null || isStale()) {
      return read(List.of());
    }
    PhysicalPlan byKey = keyLookup(equalities());
    if (byKey != null) {
      return byKey;
    }
    IndexChoice choice = indexChoice();
    List<List<IndexAccess>> alternatives = choice.alternatives();
    Set<Integer> bound = new HashSet<>();
    alternatives.forEach(union -> union.forEach(one -> bound.addAll(choice.boundColumns(one))));
    // A lookup reads all rows of its values, so it must use all that is known and find few.
    PhysicalPlan lookup =
        lookup(index ->
            !(index instanceof IndexDefinition)
                || alternatives.isEmpty()
                || (index.columns().containsAll(bound) && findsFewRows(index)));
    return lookup != null ? lookup : read(isSelective() ? alternatives : List.of());
  }

  /** What is stale of a continuous aggregate is less than an index finds over all of time. */
  private boolean isStale() {
    return path.conjuncts().stream().anyMatch(ScanRanges::isStale);
  }

  /** The rows in an order that an index has, or null; the sort keys refer to the expressions. */
  @Nullable PhysicalPlan lowerInOrder(WantedOrder wanted, List<? extends RexNode> expressions) {
    List<SortKey> keys = new ArrayList<>();
    for (SortKey key : wanted.keys()) {
      int column = key.column() < expressions.size() ? column(expressions.get(key.column())) : -1;
      keys.add(new SortKey(column, key.descending(), key.nullsFirst()));
    }
    IndexChoice choice = indexChoice();
    IndexChoice.Match match = choice.ordering(wanted.withKeys(keys));
    if (match == null || isStale() || lookup(index -> false) != null) {
      return null;
    }
    List<List<IndexAccess>> alternatives = choice.alternatives();
    boolean narrow = !choice.boundColumns(match.access()).isEmpty() && isSelective();
    if (match.complete()
        ? !narrow && !wanted.stopsEarly() && !Rule.INDEX_ORDER.isForced()
        : wanted.limit() == null) {
      return null;
    }
    Output output = output(path.conjuncts(), match.keys().stream().map(SortKey::column).toList());
    List<SortKey> outputKeys = new ArrayList<>();
    for (SortKey key : match.keys()) {
      int column = output.tableColumns().indexOf(key.column());
      outputKeys.add(new SortKey(column, key.descending(), key.nullsFirst()));
    }
    IndexOrder order =
        new IndexOrder(
            match.access(),
            match.position(),
            outputKeys,
            wanted.limit(),
            wanted.offset(),
            !match.complete());
    PhysicalPlan.SegmentScan scan = scan(output);
    return narrowed(
        new PhysicalPlan.IndexScan(scan, alternatives, order, scan.notes()), output, scan.notes());
  }

  /** The table column that holds an expression over the path's output, or -1. */
  private int column(RexNode expression) {
    RexNode field = path.onFields(expression);
    return (kept == null ? field : kept.replacedKey(field)) instanceof RexInputRef reference
            && reference.getIndex() < path.table().columns().size()
        ? reference.getIndex()
        : -1;
  }

  private IndexChoice indexChoice() {
    TableDefinition table = path.table();
    List<IndexPrefix> complete =
        Stream.concat(
                TableIndexes.intervals(table, lowering.context().catalog()),
                TableIndexes.of(table, lowering.context().catalog()).stream())
            .filter(index -> kept != null || !TableIndexes.isInverted(table, index))
            .filter(index ->
                !TableIndexes.isPartial(table, index)
                    || implied.containsKey(index.columns().getLast()))
            .toList();
    // The protocol between shards has neither optional conditions nor mixed directions.
    boolean local = lowering.context().catalog().sharding().of(table.id()) == null;
    List<Expression> conjuncts =
        path.conjuncts().stream()
            .map(lowering::expression)
            .filter(conjunct -> local || !KeyConditions.isOptional(conjunct))
            .toList();
    return new IndexChoice(
        table,
        complete,
        new Expression.Call(LogicOperator.AND, conjuncts, DataType.BOOLEAN),
        kept == null ? Map.of() : kept.expressions(),
        local);
  }

  /** False when the statistics show that the filter passes too many rows for an index. */
  private boolean isSelective() {
    double rows = lowering.notes(rel).estimatedRows();
    return Rule.INDEX_SCAN.isForced()
        || rows <= FEW_ROWS
        || rows * 2 <= path.optTable().getRowCount()
        || !path.conjuncts().stream().allMatch(this::hasStatistics);
  }

  /** Whether the share of a conjunct is estimated from the values in it and not guessed. */
  private boolean hasStatistics(RexNode conjunct) {
    return conjunct.isA(
            Set.of(
                SqlKind.SEARCH,
                SqlKind.EQUALS,
                SqlKind.GREATER_THAN,
                SqlKind.GREATER_THAN_OR_EQUAL,
                SqlKind.LESS_THAN,
                SqlKind.LESS_THAN_OR_EQUAL))
        && ((RexCall) conjunct).getOperands().get(1) instanceof RexLiteral
        && ((RexCall) conjunct).getOperands().get(0) instanceof RexInputRef field
        && path.knownField(field.getIndex()) instanceof KnownColumn column
        && column.statistics() != null;
  }

  private boolean findsFewRows(LookupIndex index) {
    double rows = path.optTable().getRowCount();
    for (int column : index.columns()) {
      rows *= new KnownColumn(path.optTable(), path.table(), column).largestShare();
    }
    return rows <= FEW_ROWS || path.optTable().getRowCount() <= FEW_ROWS;
  }

  /** How the rows that pass are found when a scan of all is not wanted. */
  PhysicalPlan.FilterAccess filterAccess() {
    PhysicalPlan lookup = lookup(index -> true);
    List<List<IndexAccess>> alternatives =
        lookup == null ? indexChoice().alternatives() : List.of();
    return new PhysicalPlan.FilterAccess(
        ranges(),
        alternatives.isEmpty() ? lookup : read(alternatives),
        new PartialSearchIndexes(path, lowering).keyConjuncts());
  }

  /** By column, the constants that the filter demands and the conjuncts that demand them. */
  private record Equalities(
      Map<Integer, RexNode> constants, Map<Integer, List<RexNode>> conjuncts) {
    boolean fix(List<Integer> columns) {
      return constants.keySet().containsAll(columns);
    }
  }

  private Equalities equalities() {
    Map<Integer, RexNode> equal = new HashMap<>();
    Map<Integer, List<RexNode>> equalConjuncts = new HashMap<>(implied);
    for (int condition : implied.keySet()) {
      equal.put(condition, rexBuilder().makeLiteral(true));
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
          // A text with blanks at its end finds a padded key that it does not equal.
          equalConjuncts.putIfAbsent(
              field, isPadded(field, constant) ? List.of() : List.of(conjunct));
        }
      }
    }
    return new Equalities(equal, equalConjuncts);
  }

  /** Looks up one value of a unique key; null when none fits. */
  private @Nullable PhysicalPlan keyLookup(Equalities equal) {
    List<KeyDefinition> keys = path.table().keys();
    for (int key = 0; key < keys.size(); key++) {
      List<Integer> columns = keys.get(key).columns();
      if (equal.fix(columns) && Rule.KEY_LOOKUP.isEnabled()) {
        return lookup(key, null, columns, equal, "by unique key " + keys.get(key).name());
      }
    }
    return null;
  }

  /** Looks up whole keys of a unique key or an accepted index; null when none fits. */
  private @Nullable PhysicalPlan lookup(Predicate<LookupIndex> accepted) {
    Equalities equal = equalities();
    PhysicalPlan byKey = keyLookup(equal);
    if (byKey != null) {
      return byKey;
    }
    List<LookupIndex> indexes = indexes().stream().filter(accepted).toList();
    for (LookupIndex index : indexes) {
      if (equal.fix(index.columns()) && Rule.KEY_LOOKUP.isEnabled()) {
        return lookup(-1, index, index.columns(), equal, "by " + index.description());
      }
    }
    return Rule.KEY_LIST.attempt(
        () -> new KeyListLowering(path, this, lowering).lower(rel, indexes));
  }

  /** The table's indexes that are worth a lookup. */
  private List<LookupIndex> indexes() {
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
    DataType value = TypeMapping.dataType(constant.getType());
    if (column.isCharacter()) {
      return value.isCharacter() && value.kind() != TypeKind.CHAR && column.kind() != TypeKind.CHAR;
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
          ConversionOperator.isConversion(operand)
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
        && TypeMapping.dataType(constant.getType()).isCharacter();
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
      Equalities equal,
      String remark) {
    List<Expression> values = new ArrayList<>();
    List<RexNode> used = new ArrayList<>();
    for (int column : keyColumns) {
      RexNode constant = Objects.requireNonNull(equal.constants().get(column));
      Expression value = lowering.expression(constant);
      values.add(isPadded(column, constant) ? padded(value, column) : value);
      used.addAll(Objects.requireNonNull(equal.conjuncts().get(column)));
    }
    List<RexNode> rest = new ArrayList<>(path.conjuncts());
    rest.removeAll(used);
    Output output = output(rest);
    PlanNotes notes = lowering.notes(rel, remark);
    Rule.KEY_LOOKUP.count();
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

  /** Reads by one of some indexes, or scans when there is none. */
  private PhysicalPlan read(List<List<IndexAccess>> alternatives) {
    Output output = output(path.conjuncts());
    PhysicalPlan.SegmentScan scan = scan(output);
    PhysicalPlan read =
        Rule.INDEX_SCAN.attempt(() ->
            alternatives.isEmpty()
                ? null
                : new PhysicalPlan.IndexScan(scan, alternatives, null, scan.notes()));
    return narrowed(read == null ? scan : read, output, scan.notes());
  }

  private PhysicalPlan.SegmentScan scan(Output output) {
    return new PhysicalPlan.SegmentScan(
        path.table(),
        output.tableColumns(),
        ranges(),
        path.tiers(),
        output.filter(),
        output.columns(),
        lowering.notes(rel));
  }

  private List<PhysicalPlan.Range> ranges() {
    List<PhysicalPlan.Range> ranges =
        Rule.SKIP_BLOCKS.attempt(() -> {
          List<PhysicalPlan.Range> all = new ScanRanges(path, this, lowering, rexBuilder()).all();
          return all.isEmpty() ? null : all;
        });
    return ranges == null ? List.of() : ranges;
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
    return output(conjuncts, List.of());
  }

  private Output output(List<RexNode> conjuncts, List<Integer> sortColumns) {
    List<Integer> tableColumns = new ArrayList<>(path.columns());
    sortColumns.stream().filter(each -> !path.columns().contains(each)).forEach(tableColumns::add);
    RexNode condition =
        conjuncts.isEmpty() ? null : RexUtil.composeConjunction(rexBuilder(), conjuncts);
    Expression filter = null;
    if (condition != null) {
      RexNode positioned = condition.accept(path.placedIn(tableColumns, 0));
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
                  PartialIndexKeys.title(path.table(), tableColumns.get(i)),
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
