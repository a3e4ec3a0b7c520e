package io.phenixdb.planner.printer.dump;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.rewrite.routine.TriggerFunctions;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.planner.syntax.stored.WrittenSql;
import io.phenixdb.storage.catalog.AggregateDefinition;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.TriggerDefinition;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes functions and triggers as the statements that create them. Stateless. */
public final class RoutineText {
  private RoutineText() {}

  /**
   * A standard body is written as a string, unless the statement {@code replaces} such a
   * definition.
   */
  static String of(FunctionDefinition function, Catalog catalog, boolean replaces) {
    if (function.traits().aggregate() instanceof AggregateDefinition aggregate) {
      return "CREATE AGGREGATE %s%s (SFUNC = %s, STYPE = %s%s%s)"
          .formatted(
              ObjectText.name(function.name()),
              function.parameters().isEmpty() ? "(*)" : parameters(function.parameters()),
              name(aggregate.transition(), catalog),
              aggregate.stateType(),
              aggregate.finish() instanceof AggregateDefinition.Step finish
                  ? ", FINALFUNC = " + name(finish, catalog)
                  : "",
              aggregate.initial() instanceof String initial
                  ? ", INITCOND = " + ObjectText.literal(initial)
                  : "");
    }
    String quote = "$body$";
    for (int i = 1; (function.body() + "$").contains(quote); i++) {
      quote = "$body" + i + "$";
    }
    boolean procedure = function.traits().procedure();
    return "CREATE %s%s %s%s%s LANGUAGE %s%s %s"
        .formatted(
            replaces ? "OR REPLACE " : "",
            procedure ? "PROCEDURE" : "FUNCTION",
            ObjectText.name(function.name()),
            parameters(function.parameters()),
            procedure ? "" : " RETURNS " + result(function),
            function.language().name().toLowerCase(Locale.ROOT),
            traits(function),
            replaces && function.traits().standardBody()
                ? standardBody(function)
                : "AS " + quote + function.body() + quote);
  }

  /** The body of a function that is bound once. */
  private static String standardBody(FunctionDefinition function) {
    return "BEGIN ATOMIC " + function.body() + "; END";
  }

  /** The name of a function that an aggregate calls. */
  public static String name(AggregateDefinition.Step step, Catalog catalog) {
    String name =
        step.name(catalog).stream().map(Identifiers::text).collect(Collectors.joining("."));
    return step.builtIn() == null ? name : SystemTableDefinitions.PG_CATALOG + "." + name;
  }

  /** The name of a function with the types that tell it from its overloads. */
  static String signature(FunctionDefinition function) {
    return ObjectText.name(function.name())
        + function.parameters().stream()
            .filter(each -> each.mode() != FunctionDefinition.Mode.OUT)
            .map(FunctionDefinition.Parameter::type)
            .collect(Collectors.joining(", ", "(", ")"));
  }

  /** The clauses that say how a function runs, each with a blank before it. */
  public static String traits(FunctionDefinition function) {
    FunctionDefinition.Options options = function.traits();
    StringBuilder text =
        new StringBuilder(options.volatility() == null ? "" : " " + options.volatility());
    text.append(function.strict() ? " STRICT" : "")
        .append(options.definer() ? " SECURITY DEFINER" : "");
    options
        .settings()
        .forEach((name, value) ->
            text.append(" SET ")
                .append(name)
                .append(" TO ")
                .append(
                    name.equals("search_path") && !value.isEmpty()
                        ? value
                        : ObjectText.literal(value)));
    return text.toString();
  }

  /**
   * The clauses of a trigger that stand between its table and FOR EACH, each with a blank before
   * it.
   */
  public static String traits(
      TriggerDefinition trigger, Catalog catalog, Function<QualifiedName, String> names) {
    TriggerDefinition.Options options = trigger.traits();
    String tables =
        (options.oldTable() == null ? "" : " OLD TABLE AS " + Identifiers.text(options.oldTable()))
            + (options.newTable() == null
                ? ""
                : " NEW TABLE AS " + Identifiers.text(options.newTable()));
    return (SchemaMember.of(catalog, trigger.fromId()) instanceof SchemaMember from
            ? " FROM " + names.apply(from.name())
            : "")
        + (trigger.isConstraint() && !options.deferrable() ? " NOT" : "")
        + (trigger.isConstraint()
            ? " DEFERRABLE INITIALLY " + (options.deferred() ? "DEFERRED" : "IMMEDIATE")
            : "")
        + (tables.isEmpty() ? "" : " REFERENCING" + tables);
  }

  private static String result(FunctionDefinition function) {
    if (function.isOfTriggers()) {
      return "trigger";
    }
    return function.columns().isEmpty()
        ? (function.rows() ? "SETOF " : "") + function.result()
        : "TABLE " + parameters(function.columns());
  }

  private static String parameters(List<FunctionDefinition.Parameter> parameters) {
    return parameters.stream()
        .map(each ->
            (each.mode() == null ? "" : each.mode() + " ")
                + (each.name().isEmpty() ? "" : Identifiers.text(each.name()) + " ")
                + each.type()
                + (each.defaultSql() == null
                    ? ""
                    : " DEFAULT " + WrittenSql.dumpedExpression(each.defaultSql())))
        .collect(Collectors.joining(", ", "(", ")"));
  }

  static String of(TriggerDefinition trigger, Catalog catalog) {
    String columns =
        trigger.columns().isEmpty()
            ? ""
            : trigger.columns().stream()
                .map(Identifiers::text)
                .collect(Collectors.joining(", ", " OF ", ""));
    FunctionDefinition function = TriggerFunctions.of(trigger, catalog);
    return "CREATE %sTRIGGER %s %s %s ON %s%s FOR EACH %s%s EXECUTE FUNCTION %s(%s)"
        .formatted(
            trigger.isConstraint() ? "CONSTRAINT " : "",
            Identifiers.text(trigger.name()),
            catalog.timingOf(trigger),
            trigger.events().stream()
                .map(event -> event + (event == TriggerDefinition.Event.UPDATE ? columns : ""))
                .collect(Collectors.joining(" OR ")),
            ObjectText.name(catalog.relationOf(trigger)),
            traits(trigger, catalog, ObjectText::name),
            trigger.eachRow() ? "ROW" : "STATEMENT",
            trigger.condition() == null
                ? ""
                : " WHEN (" + WrittenSql.dumpedExpression(trigger.condition()) + ")",
            ObjectText.name(function.name()),
            trigger.arguments().stream()
                .map(ObjectText::literal)
                .collect(Collectors.joining(", ")));
  }
}
