package io.phenixdb.planner.binder.query;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.dml.Assignment;
import io.phenixdb.parser.dml.ConflictClause;
import io.phenixdb.parser.dml.DeleteStatement;
import io.phenixdb.parser.dml.MergeAction;
import io.phenixdb.parser.dml.MergeStatement;
import io.phenixdb.parser.dml.RowAssignment;
import io.phenixdb.parser.dml.UpdateStatement;
import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.query.BoundModification.Action;
import io.phenixdb.planner.binder.query.BoundModification.Assignments;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Clause;
import io.phenixdb.planner.binder.scope.Namespace;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.scope.Source;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.context.RoutineVariables;
import io.phenixdb.planner.syntax.Assigned;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/** Binds the clauses of one UPDATE, DELETE or MERGE, and DO UPDATE of an INSERT. */
public final class ModificationBinder {
  private final QueryBinder queries;
  private final ExpressionBinder binder;
  private final Expressions make;
  private final Algebra algebra;
  private final ModifiedRelation target;
  private final Scope outer;

  /**
   * DO UPDATE, over the columns of the existing row and then those of the proposed one.
   *
   * @param where null without a condition
   */
  public record Upsert(List<RexInputRef> rows, Assignments assignments, @Nullable RexNode where) {}

  /** A binder in the scope of the statement's WITH. */
  public ModificationBinder(QueryBinder queries, ModifiedRelation target, Scope outer) {
    this.queries = queries;
    this.binder = queries.expressions();
    this.make = binder.make();
    this.algebra = binder.algebra();
    this.target = target;
    this.outer = outer;
  }

  /** An UPDATE of the rows of an item of FROM. */
  public BoundModification update(UpdateStatement update, SqlNode rows) {
    List<Assignment> assignments =
        IntStream.range(0, update.getTargetColumnList().size())
            .mapToObj(i -> {
              SqlIdentifier column = (SqlIdentifier) update.getTargetColumnList().get(i);
              return new Assignment(
                  column.getParserPosition(), column, update.getSourceExpressionList().get(i));
            })
            .toList();
    return searched(
        rows,
        update.from(),
        update.getCondition(),
        scope -> always(MergeAction.Kind.UPDATE, set(assignments, scope)));
  }

  /** A DELETE of the rows of an item of FROM. */
  public BoundModification delete(DeleteStatement delete, SqlNode rows) {
    return searched(
        rows,
        delete.using(),
        delete.getCondition(),
        _ -> always(MergeAction.Kind.DELETE, Assignments.empty()));
  }

  private Action always(MergeAction.Kind kind, Assignments assignments) {
    return new Action(kind, make.truth(true), make.truth(true), assignments);
  }

  private BoundModification searched(
      SqlNode rows,
      @Nullable SqlNode from,
      @Nullable SqlNode where,
      Function<Scope, Action> action) {
    FromBinder.Bound own = item(rows, Namespace.EMPTY);
    FromBinder.Bound all = own;
    Namespace others = Namespace.EMPTY;
    if (from != null) {
      FromBinder.Bound joined = item(from, own.names());
      others = joined.names();
      all = join(SelectBuilder.joined(rows, JoinType.COMMA, from, null), own, joined);
    }
    Action only = action.apply(outer.child(all.names(), Clause.ROW));
    Relation chosen =
        algebra.filter(
            all.rows(), condition(where, outer.child(all.names(), Clause.WHERE), "WHERE"));
    return modification(chosen, own.names(), others, List.of(only));
  }

  /**
   * A MERGE: a left join of the source with the target, or a full join if an action is for the
   * target's rows without a match.
   *
   * @param rows the target as an item of FROM
   * @param permitted gives its column that tells whether a kind of action is allowed, or null
   */
  public BoundModification merge(
      MergeStatement.Clauses merge,
      SqlNode rows,
      Function<MergeAction.Kind, @Nullable SqlNode> permitted) {
    List<MergeAction> written = merge.actions().stream().map(MergeAction.class::cast).toList();
    boolean full =
        written.stream()
            .anyMatch(action -> action.match == MergeAction.Match.NOT_MATCHED_BY_SOURCE);
    FromBinder.Bound source = item(merge.source(), Namespace.EMPTY);
    FromBinder.Bound own = item(rows, Namespace.EMPTY);
    RexInputRef marker = algebra.newColumn(make.type(DataType.BOOLEAN, true));
    FromBinder.Bound all =
        join(
            SelectBuilder.joined(
                merge.source(),
                full ? JoinType.FULL : JoinType.LEFT,
                rows,
                prepared(merge.condition())),
            new FromBinder.Bound(
                algebra.extend(source.rows(), full ? Map.of(make.truth(true), marker) : Map.of()),
                source.names()),
            own);
    Namespace others = full ? source.names().nullable(make.types()) : source.names();
    Namespace ownNames = own.names().nullable(make.types());
    RexNode inSource = full ? make.test(SqlStdOperatorTable.IS_NOT_NULL, marker) : make.truth(true);
    RexNode inTarget = make.test(SqlStdOperatorTable.IS_NOT_NULL, of(ownNames, target.rowId()));
    List<Action> actions = new ArrayList<>();
    for (MergeAction action : written) {
      RexNode allowed =
          permitted.apply(action.kind) instanceof SqlNode column
              ? of(ownNames, column)
              : make.truth(true);
      // An action for a row without a match sees one side, so its names are not ambiguous.
      actions.add(
          switch (action.match) {
            case MATCHED ->
                action(action, make.and(List.of(inTarget, inSource)), allowed, all.names());
            case NOT_MATCHED -> action(action, make.not(inTarget), allowed, others);
            case NOT_MATCHED_BY_SOURCE -> action(action, make.not(inSource), allowed, ownNames);
          });
    }
    return modification(all.rows(), ownNames, others, actions);
  }

  private Action action(MergeAction action, RexNode matches, RexNode permitted, Namespace names) {
    Scope scope = outer.child(names, Clause.ROW);
    return new Action(
        action.kind,
        make.and(List.of(matches, condition(action.condition, scope, "WHEN"))),
        permitted,
        switch (action.kind) {
          case UPDATE ->
              set(action.assignments.stream().map(Assignment.class::cast).toList(), scope);
          case INSERT, REMAINDER -> inserted(action, scope);
          case DELETE, NOTHING -> Assignments.empty();
        });
  }

  /** The DO UPDATE of an INSERT. */
  public Upsert upsert(ConflictClause clause) {
    ShownRow existing = ShownRow.of(queries, target, outer);
    ShownRow proposed = ShownRow.of(queries, target, outer);
    Source excluded =
        new Source(
            "excluded", null, proposed.source().columns(), proposed.source().table(), false, false);
    binder.columns().recorder().noteUse(excluded.columns());
    Scope scope =
        outer.child(Namespace.of(existing.source()).and(Namespace.of(excluded)), Clause.ROW);
    Assignments assignments =
        set(clause.assignments.stream().map(Assignment.class::cast).toList(), scope);
    RexNode where = clause.where == null ? null : condition(clause.where, scope, "WHERE");
    List<RexNode> all = new ArrayList<>(assignments.shared().keySet());
    all.addAll(assignments.values().values());
    Stream.ofNullable(where).forEach(all::add);
    Stream.of(existing, proposed).forEach(row -> row.requireStored(algebra.columnsOf(all), clause));
    return new Upsert(
        Stream.concat(existing.stored().stream(), proposed.stored().stream()).toList(),
        assignments,
        where);
  }

  private Assignments set(List<Assignment> written, Scope scope) {
    Assignments bound = Assignments.empty();
    List<SqlNode> values = written.stream().map(node -> node.value).toList();
    List<Integer> ordinals = written.stream().map(each -> target.ordinal(each.column)).toList();
    target.noteAssigned(ordinals, binder.relations().context());
    List<RexNode> fields = List.of();
    for (int i = 0; i < written.size(); i++) {
      SqlIdentifier name = written.get(i).column;
      if (ordinals.indexOf(ordinals.get(i)) < i) {
        throw StatementErrors.at(
            name, SqlState.DUPLICATE_COLUMN, "column " + name + " is set twice");
      } else if (values.get(i).getKind() == SqlKind.DEFAULT) {
        bound.defaults().add(ordinals.get(i));
        continue;
      }
      target.requireUpdatable(ordinals.get(i), name);
      RowAssignment.Part part = RowAssignment.partOf(values, i);
      if (part != null && part.index() == 0) {
        fields = row(part, ordinals.subList(i, i + part.columns().size()), scope, bound);
      }
      bound
          .values()
          .put(
              ordinals.get(i),
              part == null
                  ? assigned(ordinals.get(i), values.get(i), scope)
                  : fields.get(part.index()));
    }
    return bound;
  }

  /** Shares the row of {@code SET (a, b) = (SELECT ...)}, and returns its fields. */
  private List<RexNode> row(
      RowAssignment.Part part, List<Integer> ordinals, Scope scope, Assignments bound) {
    SqlNode query = part.source().operand(0);
    BoundQuery values =
        queries.assigned(prepared(query), ordinals.stream().map(this::type).toList(), scope);
    if (values.columns().size() != ordinals.size()) {
      throw StatementErrors.at(
          query,
          SqlState.SYNTAX_ERROR,
          ordinals.size() + " columns are set to " + values.columns().size() + " values");
    }
    Relation rows = algebra.relation(values.rel());
    RexNode row =
        RexSubQuery.scalar(algebra.project(rows, List.of(binder.rows().row(rows.columns())), null));
    RexInputRef column = algebra.newColumn(make.type(row.getType(), true));
    bound.shared().put(row, column);
    return requireNonNull(binder.rows().fields(column));
  }

  private Assignments inserted(MergeAction action, Scope scope) {
    Assignments bound = Assignments.empty();
    List<SqlNode> values = spread(action.values, binder.relations().context());
    List<Integer> ordinals = target.ordinals(action.columns, values.size(), action);
    target.noteAssigned(ordinals, binder.relations().context());
    for (int i = 0; i < ordinals.size(); i++) {
      SqlNode value = values.get(i);
      // What is left of a row keeps its values, whatever an INSERT may give.
      boolean isRemainder = action.kind == MergeAction.Kind.REMAINDER;
      if (value.getKind() == SqlKind.DEFAULT) {
        if (isRemainder) {
          bound.defaults().add(ordinals.get(i));
        }
      } else if (isRemainder || target.takes(ordinals.get(i), action.overriding(), value)) {
        bound.values().put(ordinals.get(i), assigned(ordinals.get(i), value, scope));
      }
    }
    IntStream.range(0, target.definition().columns().size())
        .filter(ordinal ->
            action.kind == MergeAction.Kind.INSERT && !bound.values().containsKey(ordinal))
        .forEach(bound.defaults()::add);
    return bound;
  }

  private BoundModification modification(
      Relation rows, Namespace own, Namespace others, List<Action> actions) {
    List<RexNode> oldRow =
        IntStream.range(0, target.definition().columns().size())
            .mapToObj(ordinal -> of(own, target.column(ordinal)))
            .toList();
    return new BoundModification(rows, of(own, target.rowId()), oldRow, others, actions);
  }

  private RexNode of(Namespace own, SqlNode column) {
    return binder.value(column, outer.child(own, Clause.ROW));
  }

  private DataType type(int ordinal) {
    return target.definition().columns().get(ordinal).type();
  }

  private RexNode assigned(int ordinal, SqlNode value, Scope scope) {
    return binder.value(Assigned.to(type(ordinal), prepared(value)), scope);
  }

  private RexNode condition(@Nullable SqlNode condition, Scope scope, String clause) {
    return condition == null
        ? make.truth(true)
        : binder.condition(prepared(condition), scope, clause);
  }

  private FromBinder.Bound item(SqlNode item, Namespace before) {
    return new FromBinder(queries, outer).item(prepared(item), before);
  }

  private FromBinder.Bound join(SqlNode join, FromBinder.Bound left, FromBinder.Bound right) {
    return new JoinBinder(binder, outer, (SqlJoin) join, left, right).bind();
  }

  private SqlNode prepared(SqlNode node) {
    return binder.relations().prepared(node);
  }

  /** The items of a row of VALUES, with the fields of a variable in place of {@code r.*}. */
  public static List<SqlNode> spread(List<SqlNode> items, PlanningContext context) {
    RoutineVariables variables = context.resolution().variables();
    List<SqlNode> all = new ArrayList<>();
    for (SqlNode item : items) {
      if (variables != null
          && item instanceof SqlIdentifier star
          && star.isStar()
          && star.names.size() > 1
          && variables.fields(star.skipLast(1).names)
              instanceof List<RoutineVariables.Parameter> fields
          && fields.stream().map(RoutineVariables.Parameter::name).distinct().count()
              == fields.size()) {
        fields.forEach(
            field -> all.add(star.skipLast(1).plus(field.name(), star.getParserPosition())));
      } else {
        all.add(item);
      }
    }
    return all;
  }
}
