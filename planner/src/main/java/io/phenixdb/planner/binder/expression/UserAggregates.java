package io.phenixdb.planner.binder.expression;

import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.planner.logical.operator.Registry;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.AggregateDefinition;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlNode;

/**
 * Binds one call of an aggregate that a user has created. The rows of a group are collected in an
 * array, which the executor folds with the transition function.
 */
final class UserAggregates {
  private final ExpressionBinder binder;
  private final Expressions make;
  private final FunctionDefinition function;
  private final AggregateDefinition aggregate;
  private final Catalog catalog;
  private final SqlNode place;

  UserAggregates(ExpressionBinder binder, FunctionDefinition function, SqlNode place) {
    this.binder = binder;
    this.make = binder.make();
    this.function = function;
    this.aggregate = Objects.requireNonNull(function.traits().aggregate());
    this.catalog = binder.relations().context().catalog();
    this.place = place;
  }

  /** The arguments in the types of the parameters. */
  List<RexNode> converted(List<RexNode> arguments) {
    List<RexNode> values = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i++) {
      values.add(cast(arguments.get(i), function.parameters().get(i).type()));
    }
    return values;
  }

  /**
   * The result of the aggregate.
   *
   * @param collected makes the array of a value over the rows of a group
   */
  RexNode result(List<RexNode> values, UnaryOperator<RexNode> collected) {
    RexNode initial =
        cast(binder.bind(Trees.text(aggregate.initial()), Scope.root()), aggregate.stateType());
    List<RexNode> inputs = new ArrayList<>(List.of(initial));
    values.forEach(value -> inputs.add(make.builder().makeNullLiteral(value.getType())));
    var unused =
        binder
            .relations()
            .describing(() ->
                binder
                    .coercion()
                    .assign(call(aggregate.transition(), inputs), initial.getType(), place));
    RexNode rows =
        collected.apply(binder.rows().row(values.isEmpty() ? List.of(make.truth(true)) : values));
    InterpretedFunction fold =
        binder
            .relations()
            .interpreted()
            .function(function.with(isStrict(), function.traits()), InterpretedFunction.Shape.FOLD);
    RexNode state = make.call(fold, make.type(initial.getType(), true), List.of(initial, rows));
    return aggregate.finish() instanceof AggregateDefinition.Step finish
        ? call(finish, List.of(state))
        : state;
  }

  /** Whether the transition function is NULL for any NULL argument. */
  private boolean isStrict() {
    return aggregate.transition().builtIn() instanceof String name
        ? Registry.SCALARS.named(name.toUpperCase(Locale.ROOT)).stream()
            .allMatch(overload -> overload.function().declaration().strict())
        : Objects.requireNonNull(catalog.function(aggregate.transition().functionId())).strict();
  }

  private RexNode cast(RexNode value, String type) {
    return binder
        .relations()
        .inside(
            function,
            () -> binder.casts().cast(value, StoredSql.type(type).getTypeNameSpec(), false, place));
  }

  private RexNode call(AggregateDefinition.Step step, List<RexNode> arguments) {
    List<String> names = Trees.numbered("$", arguments.size());
    Scope scope = Scope.root().with((name, _) -> arguments.get(names.indexOf(name.getSimple())));
    SqlNode call =
        step.builtIn() instanceof String builtIn
            ? Trees.call(builtIn, Trees.names(names))
            : Trees.call(Trees.name(step.name(catalog)), Trees.names(names));
    return binder.relations().inside(function, () -> binder.bind(call, scope));
  }
}
