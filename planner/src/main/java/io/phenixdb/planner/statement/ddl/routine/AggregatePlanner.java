package io.phenixdb.planner.statement.ddl.routine;

import io.phenixdb.parser.routine.CreateAggregate;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.binder.value.Functions;
import io.phenixdb.planner.logical.lookup.UserFunctionNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.rewrite.routine.Overloads;
import io.phenixdb.planner.rewrite.routine.Polymorphism;
import io.phenixdb.planner.rewrite.routine.RoutineTypes;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.AggregateDefinition;
import io.phenixdb.storage.catalog.AggregateDefinition.Step;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Plans one CREATE AGGREGATE. */
public final class AggregatePlanner {
  private final DdlScope scope;
  private final RoutineTypes types;
  private final CreateAggregate statement;
  private final CreateAggregate.Clauses clauses;

  /** Plans with the catalog and the names of a statement. */
  public AggregatePlanner(DdlScope scope, CreateAggregate statement) {
    this.scope = scope;
    this.types = new RoutineTypes(scope.context(), scope.queries());
    this.statement = statement;
    this.clauses = statement.clauses;
  }

  /** The statement's command. */
  public Command plan() {
    if (clauses.parameters().stream()
        .anyMatch(each -> each.mode() != null || each.defaultSql() != null)) {
      throw StatementErrors.unsupported(
          statement, "the parameters of an aggregate cannot have modes or defaults", null);
    }
    List<String> inputs = new ArrayList<>(List.of(clauses.stateType()));
    clauses.parameters().forEach(parameter -> inputs.add(parameter.type()));
    AggregateDefinition aggregate =
        new AggregateDefinition(
            step(clauses.transition(), inputs),
            clauses.stateType(),
            clauses.finish() instanceof List<String> name ? step(name, inputs.subList(0, 1)) : null,
            clauses.initial());
    FunctionDefinition known =
        new RoutineNames(scope).twin(definition(0, aggregate, clauses.stateType()));
    if (known != null && (!clauses.replace() || known.traits().aggregate() == null)) {
      throw StatementErrors.at(
          statement,
          SqlState.DUPLICATE_FUNCTION,
          "function \"" + known.name().name() + "\" already exists with the same argument types");
    }
    long id = known == null ? scope.newId() : known.id();
    FunctionDefinition created = definition(id, aggregate, resultType(id, aggregate));
    return DdlScope.changed(
        statement.title(),
        List.of(
            new CatalogChange.PutFunction(
                known == null
                    ? created
                    : created
                        .withComment(known.comment())
                        .with(false, created.traits().restricted(known.traits().restricted())))));
  }

  private FunctionDefinition definition(long id, AggregateDefinition aggregate, String result) {
    FunctionDefinition transition = scope.catalog().function(aggregate.transition().functionId());
    boolean writes = transition != null && transition.isVolatile();
    return new FunctionDefinition(
        id,
        scope.names().created(new SqlIdentifier(clauses.name(), statement.getParserPosition())),
        clauses.parameters().stream().map(RoutineNames::parameter).toList(),
        result,
        List.of(),
        false,
        FunctionDefinition.Language.SQL,
        "",
        false,
        null,
        new FunctionDefinition.Options(
            false,
            writes ? null : FunctionDefinition.Volatility.STABLE,
            false,
            Map.of(),
            false,
            aggregate,
            false,
            false));
  }

  /** The function of a name that takes values of some types; 42883 if there is none. */
  private Step step(List<String> name, List<String> inputs) {
    List<FunctionDefinition> candidates = UserFunctionNames.named(name, scope.context());
    if ((candidates.isEmpty() || scope.context().prefersBuiltIns(name))
        && Functions.has(name.getLast().toUpperCase(Locale.ROOT))) {
      return new Step(0, name.getLast());
    }
    candidates =
        candidates.stream()
            .filter(each -> each.traits().aggregate() == null && !each.rows())
            .toList();
    if (candidates.isEmpty()) {
      throw StatementErrors.at(
          statement,
          SqlState.UNDEFINED_FUNCTION,
          "function " + String.join(".", name) + " does not exist");
    }
    List<SqlNode> arguments = Trees.names(inputs);
    FunctionDefinition chosen =
        Overloads.choose(
            candidates,
            Trees.call(name.getLast(), arguments),
            argument -> typeOf(inputs.get(arguments.indexOf(argument))),
            types);
    new AccessCheck(scope.context()).requireFunction(chosen);
    return new Step(chosen.id(), null);
  }

  private @Nullable DataType typeOf(String written) {
    return Polymorphism.is(written) ? null : types.scalar(written);
  }

  /** Binds a call, which also checks the functions. Polymorphic types are checked at each call. */
  private String resultType(long id, AggregateDefinition aggregate) {
    FunctionDefinition draft = definition(id, aggregate, aggregate.stateType());
    if (!Polymorphism.isDecidable(draft)) {
      throw StatementErrors.at(
          statement,
          SqlState.INVALID_FUNCTION_DEFINITION,
          "a polymorphic state needs a parameter of the same family");
    }
    if (Polymorphism.isOf(draft)) {
      FunctionDefinition last = scope.catalog().function(aggregate.steps().getLast().functionId());
      return last == null ? aggregate.stateType() : Objects.requireNonNull(last.result());
    }
    List<SqlNode> arguments =
        draft.parameters().stream().map(each -> Trees.nullOf(types.scalar(each.type()))).toList();
    SqlNode call = Trees.call(Trees.name(draft.name()), arguments);
    return scope
        .in(
            scope
                .context()
                .unrestrictedIn(
                    scope.catalog().after(List.of(new CatalogChange.PutFunction(draft)))))
        .queries()
        .columns(Selects.of(List.of(call), null, null))
        .getFirst()
        .type()
        .toString();
  }
}
