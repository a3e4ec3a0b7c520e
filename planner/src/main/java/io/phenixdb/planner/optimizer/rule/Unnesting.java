package io.phenixdb.planner.optimizer.rule;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Retyping;
import io.phenixdb.planner.logical.convention.Rewrites;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.AsofJoin;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.Uncollect;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.rex.RexWindow;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * Computes the right side of one lateral join for all outer values at once (Neumann and Kemper,
 * Unnesting Arbitrary Queries, BTW 2015).
 *
 * <p>The <em>domain</em> is the set of distinct outer values, and its columns are the
 * <em>keys</em>. Each operator is rewritten to one that has its own columns, followed by the keys
 * for which it has each row. It may also have rows for keys outside of the domain, which the final
 * join drops.
 */
final class Unnesting {
  /** More rows than any input has. The sum of two such counts does not overflow. */
  private static final long MAX_COUNT = Long.MAX_VALUE / 2;

  private final RexBuilder builder;
  private final CorrelationId outerRow;
  private final ImmutableBitSet outerColumns;
  private final RelNode domain;
  private final int keyCount;

  /** How often the right side reads each outer column. */
  private final int[] uses;

  /**
   * A rewritten operator.
   *
   * @param rejectsNulls whether none of its keys is NULL
   */
  private record Keyed(RelNode rel, boolean rejectsNulls) {}

  /** The unnesting of a join, with an equivalent of its right side. */
  Unnesting(Correlate join, RelNode right) {
    this.builder = join.getCluster().getRexBuilder();
    this.outerRow = join.getCorrelationId();
    this.outerColumns = join.getRequiredColumns();
    this.keyCount = outerColumns.cardinality();
    RelNode left = join.getLeft();
    this.domain =
        LogicalAggregate.create(
            Plans.project(
                left, outerColumns.asList().stream().map(Plans.columns(left)::get).toList(), null),
            List.of(),
            ImmutableBitSet.range(keyCount),
            null,
            List.of());
    int[] counts = new int[keyCount];
    var unused =
        Rewrites.everywhere(
            right,
            accesses(
                builder,
                outerRow,
                access -> {
                  counts[outerColumns.indexOf(access.getField().getIndex())]++;
                  return access;
                }));
    this.uses = counts;
  }

  /** Whether an operator that reads the outer row has a rewrite. */
  static boolean supports(RelNode rel) {
    return switch (rel) {
      case AsofJoin _ -> false;
      // Either side may lack the keys.
      case Join join -> join.getJoinType() != JoinRelType.FULL;
      // The empty set has a row for an outer row without input, and the other sets have none.
      case Aggregate aggregate -> !aggregate.hasEmptyGroup() || aggregate.getGroupCount() == 0;
      // A frame's offset is computed once.
      case Project project ->
          Rewrites.windows(project.getProjects()).stream()
              .flatMap(over ->
                  Stream.of(over.getWindow().getLowerBound(), over.getWindow().getUpperBound()))
              .noneMatch(bound ->
                  bound.getOffset() instanceof RexNode offset
                      && RexUtil.containsCorrelation(offset));
      case Filter _, Sort _, SetOp _, Correlate _, Uncollect _ -> true;
      default -> false;
    };
  }

  boolean reads(RelNode rel) {
    return RelOptUtil.getVariablesUsed(rel).contains(outerRow);
  }

  private static RexShuttle accesses(
      RexBuilder builder, CorrelationId row, Function<RexFieldAccess, RexNode> replacement) {
    return new Retyping(builder.getTypeFactory()) {
      @Override
      public RexNode visitFieldAccess(RexFieldAccess access) {
        return access.getReferenceExpr() instanceof RexCorrelVariable variable
                && variable.id.equals(row)
            ? replacement.apply(access)
            : super.visitFieldAccess(access);
      }
    };
  }

  /** Replaces each outer value by an expression for its key. */
  RexShuttle outerValues(IntFunction<RexNode> key) {
    return accesses(
        builder, outerRow, access -> key.apply(outerColumns.indexOf(access.getField().getIndex())));
  }

  private List<RexNode> keys(RelNode keyed) {
    List<RexNode> columns = Plans.columns(keyed);
    return columns.subList(columns.size() - keyCount, columns.size());
  }

  private static int width(RelNode rel) {
    return rel.getRowType().getFieldCount();
  }

  private static List<Integer> range(int from, int count) {
    return IntStream.range(from, from + count).boxed().toList();
  }

  @SafeVarargs
  private static RelNode select(RelNode input, List<Integer>... positions) {
    List<RexNode> columns = Plans.columns(input);
    List<RexNode> selected = new ArrayList<>();
    for (List<Integer> some : positions) {
      some.forEach(position -> selected.add(columns.get(position)));
    }
    return Plans.project(input, selected, null);
  }

  /** Rows that have the keys at some positions, joined with the rewrite of an operator. */
  RelNode joinedTo(RelNode rows, List<Integer> keys, JoinRelType type, RelNode rel) {
    Keyed right = keyed(rel);
    return Plans.join(
        rows,
        type,
        right.rel(),
        RexUtil.composeConjunction(builder, sameKeys(new Keyed(rows, false), keys, right)));
  }

  private List<RexNode> sameKeys(Keyed left, List<Integer> leftKeys, Keyed right) {
    List<RexNode> conditions = new ArrayList<>();
    for (int key = 0; key < keyCount; key++) {
      RexNode first = builder.makeInputRef(left.rel(), leftKeys.get(key));
      RexNode second = RexUtil.shift(keys(right.rel()).get(key), width(left.rel()));
      boolean nullable =
          !left.rejectsNulls()
              && !right.rejectsNulls()
              && first.getType().isNullable()
              && second.getType().isNullable();
      conditions.add(
          builder.makeCall(
              nullable ? SqlStdOperatorTable.IS_NOT_DISTINCT_FROM : SqlStdOperatorTable.EQUALS,
              first,
              second));
    }
    return conditions;
  }

  /**
   * Rows that have the keys at some positions, each with its result of an aggregate without groups.
   */
  RelNode totalFor(RelNode rows, List<Integer> keys, Aggregate total) {
    Keyed groups = grouped(total);
    RexNode condition =
        RexUtil.composeConjunction(builder, sameKeys(new Keyed(rows, false), keys, groups));
    RelNode joined = Plans.join(rows, JoinRelType.LEFT, groups.rel(), condition);
    List<RexNode> columns = Plans.columns(joined);
    List<RexNode> values = new ArrayList<>(columns.subList(0, width(rows)));
    for (AggregateCall call : total.getAggCallList()) {
      RexNode value = columns.get(values.size());
      values.add(
          switch (call.getAggregation().getKind()) {
            case COUNT ->
                builder.makeCall(
                    call.getType(),
                    SqlStdOperatorTable.COALESCE,
                    List.of(value, builder.makeZeroLiteral(call.getType())));
            case LITERAL_AGG -> call.rexList.getFirst();
            default -> value;
          });
    }
    return Plans.project(joined, values, null);
  }

  private Keyed keyed(RelNode rel) {
    if (!reads(rel)) {
      return new Keyed(
          Plans.join(rel, JoinRelType.INNER, domain, builder.makeLiteral(true)), false);
    }
    return switch (rel) {
      case Filter filter -> filtered(filter);
      case Project project -> projected(project);
      case Aggregate total when total.hasEmptyGroup() ->
          new Keyed(withKeysLast(totalFor(domain, range(0, keyCount), total)), false);
      case Aggregate aggregate -> grouped(aggregate);
      case Sort sort -> limited(sort);
      case Join join -> joined(join);
      case SetOp operation -> combined(operation);
      case Correlate inner -> nested(inner);
      case Uncollect function -> new Keyed(withKeysLast(lateral(domain, 0, function, null)), false);
      default -> throw new IllegalArgumentException("cannot decorrelate " + rel);
    };
  }

  private RelNode withKeysLast(RelNode rel) {
    return select(rel, range(keyCount, width(rel) - keyCount), range(0, keyCount));
  }

  private Keyed filtered(Filter filter) {
    if (!reads(filter.getInput()) && withLocalKeys(filter) instanceof Keyed local) {
      return local;
    }
    Keyed input = keyed(filter.getInput());
    RexNode condition = filter.getCondition().accept(outerValues(keys(input.rel())::get));
    return new Keyed(LogicalFilter.create(input.rel(), condition), input.rejectsNulls());
  }

  /** A filter that equates each outer value with a column needs no domain. Null for any other. */
  private @Nullable Keyed withLocalKeys(Filter filter) {
    Map<Integer, RexNode> columns = new TreeMap<>();
    List<RexNode> conditions = new ArrayList<>();
    boolean rejectsNulls = true;
    for (RexNode term : RelOptUtil.conjunctions(filter.getCondition())) {
      if (!defines(term, 0, columns) && !defines(term, 1, columns)) {
        conditions.add(term);
      } else if (term.isA(SqlKind.EQUALS)
          || ((RexCall) term)
              .getOperands().stream().anyMatch(side -> !side.getType().isNullable())) {
        RexNode column =
            ((RexCall) term)
                .getOperands().stream()
                    .filter(RexInputRef.class::isInstance)
                    .findFirst()
                    .orElseThrow();
        if (column.getType().isNullable()) {
          conditions.add(builder.makeCall(SqlStdOperatorTable.IS_NOT_NULL, column));
        }
      } else {
        rejectsNulls = false;
      }
    }
    if (columns.size() < keyCount) {
      return null;
    }
    List<RexNode> keys = List.copyOf(columns.values());
    RelNode rows = Plans.filter(filter.getInput(), outerValues(keys::get).apply(conditions));
    List<RexNode> values = Plans.columns(rows);
    values.addAll(keys);
    return new Keyed(Plans.project(rows, values, null), rejectsNulls);
  }

  /** Whether a term gives a column for a key that has none yet, which it then records. */
  private boolean defines(RexNode term, int outerSide, Map<Integer, RexNode> columns) {
    if (!(term.isA(SqlKind.EQUALS) || term.isA(SqlKind.IS_NOT_DISTINCT_FROM))
        || !(((RexCall) term).getOperands().get(outerSide) instanceof RexFieldAccess outer)
        || !(((RexCall) term).getOperands().get(1 - outerSide) instanceof RexInputRef column)) {
      return false;
    }
    int key = outerColumns.indexOf(outer.getField().getIndex());
    // A column of another type can stand for the outer value only in the final join.
    boolean fits =
        uses[key] == 1
            || SqlTypeUtil.equalSansNullability(
                builder.getTypeFactory(), outer.getType(), column.getType());
    return fits && columns.putIfAbsent(key, column) == null;
  }

  private Keyed projected(Project project) {
    Keyed input = keyed(project.getInput());
    List<RexNode> keys = keys(input.rel());
    RexShuttle partitioned =
        new RexShuttle() {
          @Override
          public RexWindow visitWindow(RexWindow window) {
            return builder.makeWindow(
                Stream.concat(window.partitionKeys.stream(), keys.stream()).toList(),
                window.orderKeys,
                window.getLowerBound(),
                window.getUpperBound(),
                window.isRows(),
                window.getExclude());
          }
        };
    List<RexNode> values =
        new ArrayList<>(partitioned.apply(outerValues(keys::get).apply(project.getProjects())));
    // A key may differ from its outer value in nullability, and the operators above expect the
    // latter.
    for (int i = 0; i < values.size(); i++) {
      values.set(
          i, builder.ensureType(project.getProjects().get(i).getType(), values.get(i), false));
    }
    values.addAll(keys);
    return new Keyed(Plans.project(input.rel(), values, null), input.rejectsNulls());
  }

  /** The groups for the keys that have rows. */
  private Keyed grouped(Aggregate aggregate) {
    Keyed input = keyed(aggregate.getInput());
    ImmutableBitSet keys = ImmutableBitSet.range(width(aggregate.getInput()), width(input.rel()));
    RelNode groups =
        LogicalAggregate.create(
            input.rel(),
            List.of(),
            aggregate.getGroupSet().union(keys),
            ImmutableBitSet.ORDERING.sortedCopy(
                aggregate.getGroupSets().stream().map(keys::union).toList()),
            aggregate.getAggCallList().stream()
                .map(call ->
                    aggregate.hasEmptyGroup()
                        ? call.adaptTo(input.rel(), call.getArgList(), call.filterArg, true, false)
                        : call)
                .toList());
    int own = aggregate.getGroupCount();
    return new Keyed(
        select(
            groups,
            range(0, own),
            range(own + keyCount, aggregate.getAggCallList().size()),
            range(own, keyCount)),
        input.rejectsNulls());
  }

  /** A limit counts the rows of each key. No operator above depends on the order. */
  private Keyed limited(Sort sort) {
    Keyed input = keyed(sort.getInput());
    if (sort.fetch == null && sort.offset == null) {
      return input;
    }
    List<RexNode> values = Plans.columns(input.rel());
    RexNode rowNumber =
        Plans.rowNumber(
            builder,
            keys(input.rel()),
            sort.getCollation().getFieldCollations().stream()
                .map(key -> sortKey(values.get(key.getFieldIndex()), key))
                .toList());
    values.add(rowNumber);
    RelNode numbered = Plans.project(input.rel(), values, null);
    RexNode number = Plans.columns(numbered).getLast();
    List<RexNode> conditions = new ArrayList<>();
    RexNode skipped = sort.offset == null ? null : count(sort.offset, 0);
    if (skipped != null) {
      conditions.add(builder.makeCall(SqlStdOperatorTable.GREATER_THAN, number, skipped));
    }
    if (sort.fetch != null) {
      RexNode last = count(sort.fetch, MAX_COUNT);
      last = skipped == null ? last : builder.makeCall(SqlStdOperatorTable.PLUS, skipped, last);
      conditions.add(builder.makeCall(SqlStdOperatorTable.LESS_THAN_OR_EQUAL, number, last));
    }
    return new Keyed(
        select(Plans.filter(numbered, conditions), range(0, width(input.rel()))),
        input.rejectsNulls());
  }

  private static RexFieldCollation sortKey(RexNode column, RelFieldCollation key) {
    Set<SqlKind> flags = EnumSet.noneOf(SqlKind.class);
    if (key.getDirection().isDescending()) {
      flags.add(SqlKind.DESCENDING);
    }
    if (key.nullDirection != RelFieldCollation.NullDirection.UNSPECIFIED) {
      flags.add(
          key.nullDirection == RelFieldCollation.NullDirection.FIRST
              ? SqlKind.NULLS_FIRST
              : SqlKind.NULLS_LAST);
    }
    return new RexFieldCollation(column, flags);
  }

  /** A limit or an offset as a BIGINT, with the value that NULL stands for. */
  private RexNode count(RexNode count, long absent) {
    if (count instanceof RexLiteral literal) {
      long value = requireNonNull(literal.getValueAs(Long.class));
      return builder.makeBigintLiteral(BigDecimal.valueOf(Math.min(value, MAX_COUNT)));
    }
    RexNode otherwise = builder.makeBigintLiteral(BigDecimal.valueOf(absent));
    return builder.makeCall(
        otherwise.getType(), SqlStdOperatorTable.COALESCE, List.of(count, otherwise));
  }

  /** The side whose rows the join keeps carries the keys, and so does each side that reads them. */
  private Keyed joined(Join join) {
    JoinRelType type = join.getJoinType();
    boolean byRight =
        type == JoinRelType.RIGHT
            || (type == JoinRelType.INNER && !reads(join.getLeft()) && reads(join.getRight()));
    Keyed left = !byRight || reads(join.getLeft()) ? keyed(join.getLeft()) : null;
    Keyed right = byRight || reads(join.getRight()) ? keyed(join.getRight()) : null;
    RelNode leftRows = left == null ? join.getLeft() : left.rel();
    RelNode rightRows = right == null ? join.getRight() : right.rel();
    int leftWidth = width(join.getLeft());
    int rightWidth = width(join.getRight());
    Keyed carrier = requireNonNull(byRight ? right : left);
    int shift = byRight ? width(leftRows) : 0;
    List<RexNode> conditions = new ArrayList<>();
    conditions.add(
        RexUtil.shift(join.getCondition(), leftWidth, width(leftRows) - leftWidth)
            .accept(outerValues(key -> RexUtil.shift(keys(carrier.rel()).get(key), shift))));
    if (left != null && right != null) {
      conditions.addAll(sameKeys(left, range(leftWidth, keyCount), right));
    }
    RelNode joined =
        Plans.join(leftRows, type, rightRows, RexUtil.composeConjunction(builder, conditions));
    return new Keyed(
        select(
            joined,
            range(0, leftWidth),
            range(width(leftRows), type.projectsRight() ? rightWidth : 0),
            range(shift + (byRight ? rightWidth : leftWidth), keyCount)),
        carrier.rejectsNulls());
  }

  private Keyed combined(SetOp operation) {
    List<Keyed> inputs = operation.getInputs().stream().map(this::keyed).toList();
    return new Keyed(
        operation.copy(operation.getTraitSet(), inputs.stream().map(Keyed::rel).toList()),
        inputs.stream().allMatch(Keyed::rejectsNulls));
  }

  /** An inner lateral join reads the keys from its own left side. It is decorrelated afterwards. */
  private Keyed nested(Correlate inner) {
    Keyed left = keyed(inner.getLeft());
    int own = width(inner.getLeft());
    RelNode joined = lateral(left.rel(), own, inner.getRight(), inner);
    return new Keyed(
        select(
            joined,
            range(0, own),
            range(own + keyCount, width(joined) - own - keyCount),
            range(own, keyCount)),
        left.rejectsNulls());
  }

  /**
   * A lateral join whose right side reads the keys from its left side.
   *
   * @param replaced a join whose left side has the first columns of the new one, or null
   */
  private RelNode lateral(RelNode left, int firstKey, RelNode right, @Nullable Correlate replaced) {
    CorrelationId id = left.getCluster().createCorrel();
    RexNode row = builder.makeCorrel(left.getRowType(), id);
    RelNode reading =
        Rewrites.everywhere(
            right, outerValues(key -> builder.makeFieldAccess(row, firstKey + key)));
    if (replaced != null) {
      reading =
          Rewrites.everywhere(
              reading,
              accesses(
                  builder,
                  replaced.getCorrelationId(),
                  access -> builder.makeFieldAccess(row, access.getField().getIndex())));
    }
    return LogicalCorrelate.create(
        left,
        reading,
        List.of(),
        id,
        RelOptUtil.correlationColumns(id, reading),
        replaced == null ? JoinRelType.INNER : replaced.getJoinType());
  }
}
