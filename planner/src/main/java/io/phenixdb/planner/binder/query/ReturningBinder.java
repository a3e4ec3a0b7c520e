package io.phenixdb.planner.binder.query;

import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Clause;
import io.phenixdb.planner.binder.scope.Column;
import io.phenixdb.planner.binder.scope.Namespace;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.scope.Source;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Binds one RETURNING clause over a working table. Its row is the one that {@link
 * io.phenixdb.planner.plan.physical.ModifyPlan.OfTable#returning} describes: the changed row, the
 * columns of other tables that are read, the old row, and whether the old and the new row exist.
 */
public final class ReturningBinder {
  private final QueryBinder queries;
  private final ExpressionBinder binder;
  private final Expressions make;
  private final Algebra algebra;
  private final ModifiedRelation target;
  private final Scope outer;

  /**
   * A bound clause.
   *
   * @param query a projection of the working table
   * @param carried the columns of other tables that the modification must pass on
   * @param readsVersions whether it reads the columns behind those
   */
  public record Returning(BoundQuery query, List<RexInputRef> carried, boolean readsVersions) {}

  /** A binder in the scope of the statement's WITH. */
  public ReturningBinder(QueryBinder queries, ModifiedRelation target, Scope outer) {
    this.queries = queries;
    this.binder = queries.expressions();
    this.make = binder.make();
    this.algebra = binder.algebra();
    this.target = target;
    this.outer = outer;
  }

  /**
   * The clause of a kind of statement.
   *
   * @param others the names of the statement's other tables
   */
  public Returning bind(
      SqlNodeList items, SqlKind statement, Namespace others, String workingTable) {
    ShownRow changed = ShownRow.of(queries, target, outer);
    ShownRow old = ShownRow.of(queries, target, outer);
    RexInputRef hasOld = algebra.newColumn(make.type(DataType.BOOLEAN, true));
    RexInputRef hasNew = algebra.newColumn(make.type(DataType.BOOLEAN, true));
    Namespace own = Namespace.of(withOutcome(changed.source(), statement, hasOld, hasNew));
    Namespace tables = statement == SqlKind.MERGE ? others.and(own) : own.and(others);
    Namespace names =
        tables
            .and(version("old", old, hasOld, tables))
            .and(version("new", changed, hasNew, tables));
    SelectList list =
        SelectList.bind(
            (SqlNodeList) binder.relations().prepared(items),
            outer.child(names, Clause.ROW),
            binder);
    List<RexNode> values = list.values().stream().map(binder.coercion()::resolved).toList();

    ImmutableBitSet read = algebra.columnsOf(values);
    changed.requireStored(read, items);
    old.requireStored(read, items);
    List<RexInputRef> carried =
        values.stream()
            .flatMap(value -> algebra.referencesIn(value).stream())
            .filter(column -> others.hasAny(ImmutableBitSet.of(column.getIndex())))
            .distinct()
            .toList();
    List<RexInputRef> row = new ArrayList<>(changed.stored());
    row.addAll(carried);
    old.stored()
        .forEach(column ->
            row.add(new RexInputRef(column.getIndex(), make.type(column.getType(), true))));
    row.addAll(List.of(hasOld, hasNew));
    return new Returning(
        new BoundQuery(
            algebra.project(algebra.workingTable(workingTable, row), values, list.names()),
            SelectBinder.outputs(list, false)),
        carried,
        row.stream()
            .skip(changed.stored().size() + carried.size())
            .anyMatch(column -> read.get(column.getIndex())));
  }

  /**
   * Adds what tells the kind of change: {@code xmax} in an INSERT, {@code merge_action()} in a
   * MERGE.
   */
  private Source withOutcome(Source row, SqlKind statement, RexNode hasOld, RexNode hasNew) {
    List<Column> columns = new ArrayList<>(row.columns());
    if (statement == SqlKind.INSERT) {
      columns.add(
          new Column(
              HiddenColumns.XMAX,
              make.choice(List.of(hasOld), List.of(make.integer(1), make.integer(0)))));
    } else if (statement == SqlKind.MERGE) {
      List<RexNode> conditions = List.of(make.and(List.of(hasOld, hasNew)), hasOld);
      List<RexNode> actions = Stream.of("UPDATE", "DELETE", "INSERT").map(make::text).toList();
      columns.add(new Column(HiddenColumns.MERGE_ACTION, make.choice(conditions, actions)));
    }
    return row.with(columns);
  }

  /** A version that only qualified names find. A table, column or variable of its name hides it. */
  private Namespace version(String name, ShownRow row, RexNode exists, Namespace tables) {
    if (outer.child(tables, Clause.ROW).knows(Trees.name(name))
        || binder.relations().context().isVariable(List.of(name))) {
      return Namespace.EMPTY;
    }
    List<Column> columns = new ArrayList<>();
    row.source()
        .visible()
        .forEach(
            column -> columns.add(new Column(column.name(), make.when(exists, column.value()))));
    columns.add(new Column(HiddenColumns.PRESENT, exists));
    return new Namespace(List.of(new Source(name, null, columns, null, false, true)), List.of());
  }
}
