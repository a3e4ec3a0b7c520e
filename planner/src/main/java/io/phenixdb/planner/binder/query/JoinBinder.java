package io.phenixdb.planner.binder.query;

import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.Clause;
import io.phenixdb.planner.binder.scope.Column;
import io.phenixdb.planner.binder.scope.Namespace;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.scope.Source;
import io.phenixdb.planner.binder.value.CommonTypes;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlAsofJoin;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.util.ImmutableBitSet;

/** Binds one join whose sides are bound. */
final class JoinBinder {
  private final ExpressionBinder binder;
  private final Expressions make;
  private final Algebra algebra;
  private final Scope outer;
  private final SqlJoin join;
  private final FromBinder.Bound left;
  private final FromBinder.Bound right;
  private final JoinRelType type;

  JoinBinder(
      ExpressionBinder binder,
      Scope outer,
      SqlJoin join,
      FromBinder.Bound left,
      FromBinder.Bound right) {
    this.binder = binder;
    this.make = binder.make();
    this.algebra = binder.algebra();
    this.outer = outer;
    this.join = join;
    this.left = left;
    this.right = right;
    this.type =
        switch (join.getJoinType()) {
          case INNER, CROSS, COMMA -> JoinRelType.INNER;
          case LEFT -> JoinRelType.LEFT;
          case RIGHT -> JoinRelType.RIGHT;
          case FULL -> JoinRelType.FULL;
          case ASOF -> JoinRelType.ASOF;
          case LEFT_ASOF -> JoinRelType.LEFT_ASOF;
          default ->
              throw StatementErrors.unsupported(
                  join, join.getJoinType() + " is not supported", "use EXISTS or NOT EXISTS");
        };
  }

  FromBinder.Bound bind() {
    requireDistinctAliases();
    Namespace leftNames =
        type.generatesNullsOnLeft() ? left.names().nullable(make.types()) : left.names();
    Namespace rightNames =
        type.generatesNullsOnRight() ? right.names().nullable(make.types()) : right.names();
    Scope scope = outer.child(left.names().and(right.names()), Clause.JOIN);
    SqlNode written = join.getCondition();
    if (join.isNatural() || written instanceof SqlNodeList) {
      List<String> common =
          written instanceof SqlNodeList names ? SqlIdentifier.simpleNames(names) : commonNames();
      RexNode equal =
          make.and(
              common.stream()
                  .map(name ->
                      binder
                          .comparisons()
                          .compare(
                              SqlKind.EQUALS,
                              only(left.names(), name).value(),
                              only(right.names(), name).value(),
                              join))
                  .toList());
      return new FromBinder.Bound(joined(equal, scope), merged(leftNames, rightNames, common));
    }
    if (written == null
        && join.getJoinType() != JoinType.COMMA
        && join.getJoinType() != JoinType.CROSS) {
      throw StatementErrors.at(join, SqlState.SYNTAX_ERROR, "this join needs ON, USING or NATURAL");
    }
    return new FromBinder.Bound(
        joined(
            written == null ? make.truth(true) : binder.condition(written, scope, "JOIN/ON"),
            scope),
        leftNames.and(rightNames));
  }

  /** Tables of one name from different schemas may stand side by side. */
  private void requireDistinctAliases() {
    for (Source first : left.names().sources()) {
      for (Source second : right.names().sources()) {
        boolean sameSchema =
            first.schema() == null
                || second.schema() == null
                || first.schema().equals(second.schema());
        if (!first.alias().isEmpty() && first.alias().equals(second.alias()) && sameSchema) {
          throw StatementErrors.at(
              join.getRight(),
              SqlState.DUPLICATE_ALIAS,
              "table name \"" + first.alias() + "\" is specified more than once",
              "give one of them an alias");
        }
      }
    }
  }

  private Relation joined(RexNode condition, Scope scope) {
    if (type != JoinRelType.INNER
        && type != JoinRelType.LEFT
        && algebra.isLateral(left.rows(), right.rows())) {
      throw StatementErrors.at(
          join.getRight(),
          SqlState.INVALID_COLUMN_REFERENCE,
          "only the right side of an INNER or LEFT join may read the left side");
    }
    return join instanceof SqlAsofJoin asof
        ? asof(asof, condition, scope)
        : algebra.join(left.rows(), right.rows(), type, condition);
  }

  /** The nearest row is sought among those that satisfy the conditions on the right side alone. */
  private Relation asof(SqlAsofJoin asof, RexNode condition, Scope scope) {
    RexNode match = binder.condition(asof.getMatchCondition(), scope, "MATCH_CONDITION");
    List<RexNode> sides =
        match.isA(SqlKind.ORDER_COMPARISON) ? ((RexCall) match).getOperands() : List.of();
    if (sides.stream().noneMatch(side -> readsOnly(side, left))
        || sides.stream().noneMatch(side -> readsOnly(side, right))) {
      throw StatementErrors.at(
          asof.getMatchCondition(),
          SqlState.SYNTAX_ERROR,
          "MATCH_CONDITION must compare a value of each side with <, <=, > or >=");
    }
    Map<Boolean, List<RexNode>> ofRight =
        RelOptUtil.conjunctions(condition).stream()
            .collect(Collectors.partitioningBy(conjunct -> readsOnly(conjunct, right)));
    RexNode ofBoth = make.and(ofRight.getOrDefault(false, List.of()));
    if (RexUtil.SubQueryFinder.find(ofBoth) != null) {
      throw StatementErrors.unsupported(
          join.getCondition(),
          "a subquery in the condition of an ASOF JOIN is not supported",
          "make it a column of one of the two sides");
    }
    /* Calcite's rewrites do not look into the conditions of this join, so outer columns become left ones. */
    Map<RexNode, RexInputRef> outerColumns = new LinkedHashMap<>();
    Rewrites.columns(
            column -> {
              if (!readsOnly(column, left) && !readsOnly(column, right)) {
                outerColumns.put(column, column);
              }
              return column;
            })
        .apply(ofBoth);
    return algebra.asofJoin(
        algebra.extend(left.rows(), outerColumns),
        algebra.filter(right.rows(), make.and(ofRight.getOrDefault(true, List.of()))),
        type,
        match,
        ofBoth);
  }

  private boolean readsOnly(RexNode value, FromBinder.Bound side) {
    ImmutableBitSet columns = algebra.columnsOf(List.of(value));
    return !columns.isEmpty() && ImmutableBitSet.of(side.rows().ids()).contains(columns);
  }

  private List<String> commonNames() {
    Set<String> others =
        right.names().columns().stream().map(Column::name).collect(Collectors.toSet());
    return left.names().columns().stream()
        .filter(column -> !column.isHidden())
        .map(Column::name)
        .filter(others::contains)
        .toList();
  }

  private Column only(Namespace side, String name) {
    SqlNode place = Objects.requireNonNullElse(join.getCondition(), join);
    Column column = Namespace.find(side.columns(), name, place);
    if (column == null) {
      throw StatementErrors.at(
          place,
          SqlState.UNDEFINED_COLUMN,
          "column \"" + name + "\" of USING does not exist on both sides of the join");
    }
    binder.columns().recorder().noteColumn(join, 0, column, side);
    return column;
  }

  /** The merged columns come first, then the others of each side (ISO/IEC 9075-2, 7.10). */
  private Namespace merged(Namespace leftNames, Namespace rightNames, List<String> common) {
    if (Set.copyOf(common).size() < common.size()) {
      throw StatementErrors.at(
          join.getCondition(),
          SqlState.DUPLICATE_COLUMN,
          "a column appears more than once in USING");
    }
    List<Column> columns = new ArrayList<>();
    for (String name : common) {
      List<Column> sides = List.of(only(leftNames, name), only(rightNames, name));
      List<RexNode> values =
          new CommonTypes(binder.coercion())
              .unify(sides.stream().map(Column::value).toList(), "JOIN/USING", join);
      // An inner join shows the side that needs no conversion.
      boolean ofRight =
          type == JoinRelType.RIGHT
              || (type == JoinRelType.INNER
                  && !isUnchanged(sides.get(0), values.get(0))
                  && isUnchanged(sides.get(1), values.get(1)));
      int side = ofRight ? 1 : 0;
      columns.add(
          type == JoinRelType.FULL
              ? new Column(name, make.coalesce(values))
              : isUnchanged(sides.get(side), values.get(side))
                  ? sides.get(side)
                  : new Column(name, values.get(side)));
      binder.columns().recorder().noteMerge(columns.getLast(), sides);
    }
    Namespace both = leftNames.and(rightNames);
    both.columns().stream().filter(column -> !common.contains(column.name())).forEach(columns::add);
    return new Namespace(both.sources(), columns);
  }

  /** Whether a column has its values in the common type too. */
  private static boolean isUnchanged(Column column, RexNode converted) {
    DataType own = Expressions.typeOf(column.value());
    DataType common = Expressions.typeOf(converted);
    return own.equals(common) || (own.kind() == common.kind() && own.kind() != TypeKind.DECIMAL);
  }
}
