package io.phenixdb.sqltests.reference;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.tier.TieredTable;
import io.phenixdb.planner.logical.rel.ExpressionRows;
import io.phenixdb.planner.logical.rel.LockRows;
import io.phenixdb.planner.logical.rel.OptimizerBarrier;
import io.phenixdb.planner.logical.rel.VolatileBarrier;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.security.policy.SecuredScan;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.RepeatUnion;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableFunctionScan;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Uncollect;
import org.apache.calcite.rel.core.Values;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.schema.TransientTable;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/** Evaluates the relational operators of a bound query. Confined to one evaluation. */
final class Queries {
  private final Evaluation evaluation;
  private final Scalars scalars;
  private final Choices choices;
  private final Expressions expressions;

  Queries(Evaluation evaluation, RexBuilder builder, Function<RexNode, Expression> functions) {
    this.evaluation = evaluation;
    this.scalars = evaluation.scalars();
    this.choices = evaluation.choices();
    this.expressions = new Expressions(scalars, builder, functions, this::all);
  }

  Rows rows(RelNode rel, Environment outer) {
    Rows rows =
        switch (rel) {
          case SecuredScan scan -> filtered(scan(scan), scan.condition(), scan, outer);
          case TableScan scan -> scan(scan);
          case Values values -> listed(values.getTuples(), rel, outer);
          case ExpressionRows values -> listed(values.rows(), rel, outer);
          case OptimizerBarrier barrier -> rows(barrier.getInput(), outer);
          // No other transaction holds a lock, so none of the rows is skipped.
          case LockRows _, VolatileBarrier _ -> rows(rel.getInput(0), outer);
          case Filter filter ->
              filtered(rows(filter.getInput(), outer), filter.getCondition(), filter, outer);
          case Project project -> projected(project, outer);
          case Sort sort -> sorted(sort, outer);
          case Aggregate aggregate ->
              new Groups(evaluation, aggregate).of(rows(aggregate.getInput(), outer));
          case Join join ->
              new Joins(evaluation, expressions, outer)
                  .of(join, all(join.getLeft(), outer), all(join.getRight(), outer));
          case Correlate join -> lateral(join, outer);
          case SetOp operation -> combined(operation, outer);
          case RepeatUnion recursion -> repeated(recursion, outer);
          case Uncollect unnest -> unnested(unnest, outer);
          case TableFunctionScan _ -> throw new NotEvaluated("a path, a file or a change feed");
          default -> throw new IllegalStateException("the binder has made " + rel);
        };
    scalars.step(rows.size() + 1);
    return rows;
  }

  private List<Row> all(RelNode rel, Environment outer) {
    return rows(rel, outer).all(choices);
  }

  private Rows scan(TableScan scan) {
    if (scan.getTable().unwrap(TransientTable.class) != null) {
      return evaluation.workingTable(scan.getTable().getQualifiedName().getLast());
    }
    if (!(scan.getTable().unwrap(TableDefinition.class) instanceof TableDefinition table)) {
      throw new NotEvaluated("a system table or a foreign table");
    }
    return Rows.unordered(
        scan.getHints().stream()
            .filter(hint -> hint.hintName.equals(TieredTable.HINT))
            .findFirst()
            .map(hint -> evaluation.tables().rows(table, hint.listOptions))
            .orElseGet(() -> evaluation.tables().rows(table)));
  }

  private Rows listed(
      List<? extends List<? extends RexNode>> rows, RelNode rel, Environment outer) {
    List<DataType> types = Expressions.typesOf(rel);
    return Rows.ordered(
        rows.stream()
            .map(row ->
                scalars.convert(expressions.values(row, outer), Expressions.typesOf(row), types))
            .toList());
  }

  private Rows filtered(Rows input, RexNode condition, RelNode rel, Environment outer) {
    // A subquery may become a join, in PostgreSQL too.
    Rows rows =
        RexUtil.SubQueryFinder.find(condition) == null ? input : Rows.unordered(input.all(choices));
    return rows.flatMap(
        choices,
        row -> expressions.holds(condition, outer.at(row, rel)) ? List.of(row) : List.of());
  }

  private Rows projected(Project project, Environment outer) {
    Rows input = rows(project.getInput(), outer);
    if (isListed(project.getInput()) && RexUtil.SubQueryFinder.containsSubQuery(project)) {
      // Only ORDER BY binds a plan that joins a subquery.
      input = Rows.unordered(input.all(choices));
    }
    return project.containsOver()
        ? new Windows(evaluation, expressions, project, outer).over(input)
        : input.map(row -> expressions.values(project.getProjects(), outer.at(row, project)));
  }

  private Rows sorted(Sort sort, Environment outer) {
    Rows rows = rows(sort.getInput(), outer);
    if (!sort.getCollation().getKeys().isEmpty()) {
      rows =
          Order.of(scalars, sort.getCollation(), Expressions.typesOf(sort))
              .sorted(rows.all(choices));
    }
    return rows.limit(count(sort.offset, 0, outer), count(sort.fetch, Long.MAX_VALUE, outer));
  }

  private long count(@Nullable RexNode node, long absent, Environment outer) {
    if (node == null
        || !(scalars.convert(
                expressions.value(node, outer), Expressions.typeOf(node), DataType.BIGINT)
            instanceof Long count)) {
      return absent;
    }
    if (count < 0) {
      throw new DatabaseException(SqlState.INVALID_ARGUMENT, "a negative limit or offset");
    }
    return count;
  }

  /** The order of the right side counts only if the left side is a single row. */
  private Rows lateral(Correlate join, Environment outer) {
    Row nulls = Row.nulls(join.getRight().getRowType().getFieldCount());
    Function<Row, Rows> joined =
        left -> {
          Rows right = rows(join.getRight(), outer.at(left, join));
          return right.size() == 0 && join.getJoinType() == JoinRelType.LEFT
              ? Rows.unordered(List.of(left.plus(nulls)))
              : right.map(left::plus);
        };
    Rows left = rows(join.getLeft(), outer);
    if (left.size() == 1 && isOneRow(join.getLeft())) {
      return joined.apply(left.all(choices).getFirst());
    }
    Rows rows = left.flatMap(choices, row -> joined.apply(row).all(choices));
    return isJoin(join.getRight()) ? Rows.unordered(rows.all(choices)) : rows;
  }

  /**
   * Whether the right side of a lateral join may have several rows of tables. Such a join has no
   * order.
   */
  private static boolean isJoin(RelNode right) {
    return switch (right) {
      case Aggregate total when total.getGroupCount() == 0 -> false;
      case TableScan _ -> true;
      default -> right.getInputs().stream().anyMatch(Queries::isJoin);
    };
  }

  private static boolean isListed(RelNode rel) {
    return rel instanceof Project || rel instanceof Filter
        ? isListed(rel.getInput(0))
        : rel instanceof Values || rel instanceof ExpressionRows;
  }

  private static boolean isOneRow(RelNode rel) {
    return rel instanceof Project project ? isOneRow(project.getInput()) : rel instanceof Values;
  }

  private List<Row> converted(RelNode input, List<DataType> types, Environment outer) {
    List<DataType> own = Expressions.typesOf(input);
    return all(input, outer).stream().map(row -> scalars.convert(row, own, types)).toList();
  }

  private Rows combined(SetOp operation, Environment outer) {
    List<DataType> types = Expressions.typesOf(operation);
    return Rows.unordered(
        operation.getInputs().stream()
            .map(input -> converted(input, types, outer))
            .reduce((left, right) -> combined(operation, left, right))
            .orElseThrow());
  }

  private List<Row> combined(SetOp operation, List<Row> left, List<Row> right) {
    List<Row> both = Stream.concat(left.stream(), right.stream()).toList();
    if (operation.kind == SqlKind.UNION && operation.all) {
      return both;
    }
    List<Row> result = new ArrayList<>();
    List<Integer> positions = IntStream.range(0, both.size()).boxed().toList();
    for (List<Integer> equal :
        scalars.grouped(positions, both::get, Expressions.typesOf(operation))) {
      int inLeft = (int) equal.stream().filter(position -> position < left.size()).count();
      int inRight = equal.size() - inLeft;
      int copies =
          switch (operation.kind) {
            case INTERSECT -> Math.min(inLeft, inRight);
            case EXCEPT -> operation.all || inRight == 0 ? inLeft - inRight : 0;
            default -> 1;
          };
      for (int i = 0; i < (operation.all ? copies : Math.min(copies, 1)); i++) {
        result.add(choices.oneOf(equal.stream().map(both::get).toList()));
      }
    }
    return result;
  }

  private Rows repeated(RepeatUnion recursion, Environment outer) {
    String name = requireNonNull(recursion.getTransientTable()).getQualifiedName().getLast();
    List<DataType> types = Expressions.typesOf(recursion);
    List<Row> result = new ArrayList<>();
    List<Row> step = converted(recursion.getSeedRel(), types, outer);
    while (true) {
      if (!recursion.all) {
        step =
            scalars.grouped(step, row -> row, types).stream()
                .filter(equal ->
                    result.stream().noneMatch(old -> scalars.same(types, old, equal.getFirst())))
                .map(choices::oneOf)
                .toList();
      }
      if (step.isEmpty()) {
        return Rows.unordered(result);
      }
      result.addAll(step);
      evaluation.workingTables().put(name, Rows.unordered(step));
      step = converted(recursion.getIterativeRel(), types, outer);
    }
  }

  private Rows unnested(Uncollect unnest, Environment outer) {
    List<Row> result = new ArrayList<>();
    for (Row arrays : all(unnest.getInput(), outer)) {
      List<List<@Nullable Object>> columns =
          IntStream.range(0, arrays.width()).mapToObj(i -> elements(arrays.get(i))).toList();
      int length = columns.stream().mapToInt(List::size).max().orElse(0);
      scalars.step(length);
      for (int i = 0; i < length; i++) {
        int at = i;
        Row row =
            Row.of(columns.size(), c -> at < columns.get(c).size() ? columns.get(c).get(at) : null);
        result.add(unnest.withOrdinality ? row.plus(Row.single(at + 1L)) : row);
      }
    }
    return Rows.ordered(result);
  }

  private static List<@Nullable Object> elements(@Nullable Object array) {
    return array == null ? List.of() : Arrays.asList((@Nullable Object[]) array);
  }
}
