package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.printer.dump.RoutineText;
import io.phenixdb.planner.printer.postgres.ObjectNaming;
import io.phenixdb.planner.printer.postgres.PostgresText;
import io.phenixdb.planner.rewrite.routine.TriggerFunctions;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition.Parameter;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TriggerDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Functions and triggers of users as SQL text, with types as PostgreSQL calls them. Immutable. */
final class FunctionTexts {
  private final SchemaNames schemas;
  private final TypeNames types;
  private final ObjectNaming naming;

  FunctionTexts(CatalogObjects objects, SchemaNames schemas, TypeNames types) {
    this.naming = new SessionNaming(objects, schemas);
    this.schemas = schemas;
    this.types = types;
  }

  /** A type in a stored signature, as PostgreSQL names it. */
  String type(String written) {
    Long oid = types.find(written);
    String text = oid == null ? null : types.text(oid, PostgresType.NO_MODIFIER);
    return text == null ? written : text;
  }

  /** The types of the arguments with commas between them. */
  String argumentTypes(FunctionDefinition function) {
    return function.inputs().stream()
        .map(parameter -> type(parameter.type()))
        .collect(Collectors.joining(", "));
  }

  /**
   * The parameters with their names.
   *
   * @param defaults whether with what stands for those left out
   */
  String arguments(FunctionDefinition function, boolean defaults) {
    return function.parameters().stream()
        .map(parameter ->
            (parameter.mode() == null ? "" : parameter.mode() + " ")
                + named(parameter)
                + (defaults && parameter.defaultSql() != null
                    ? " DEFAULT " + PostgresText.expression(parameter.defaultSql(), naming)
                    : ""))
        .collect(Collectors.joining(", "));
  }

  private String named(Parameter parameter) {
    return parameter.name().isEmpty()
        ? type(parameter.type())
        : SchemaNames.quoted(parameter.name()) + " " + type(parameter.type());
  }

  /** What the function returns. */
  String result(FunctionDefinition function) {
    if (function.isOfTriggers()) {
      return "trigger";
    }
    if (!function.columns().isEmpty()) {
      List<Parameter> columns = function.columns();
      return "TABLE(" + columns.stream().map(this::named).collect(Collectors.joining(", ")) + ")";
    }
    return (function.rows() ? "SETOF " : "") + type(Objects.requireNonNull(function.result()));
  }

  /** The body of a function that is bound once. */
  String body(FunctionDefinition function) {
    Map<String, String> parameters = new HashMap<>();
    for (Parameter input : function.inputs()) {
      parameters.put("$" + (parameters.size() + 1), type(input.type()));
    }
    return PostgresText.body(
        function.body(),
        !function.rows() && !function.traits().procedure(),
        new TypedNaming(naming, parameters));
  }

  /** The statement that makes a function. */
  String definition(FunctionDefinition function) {
    boolean procedure = function.traits().procedure();
    String traits = RoutineText.traits(function);
    String quote = function.body().contains("$function$") ? "$phenix$" : "$function$";
    return "CREATE OR REPLACE "
        + (procedure ? "PROCEDURE " : "FUNCTION ")
        + schemas.full(function.name())
        + "("
        + arguments(function, true)
        + (procedure ? ")" : ")\n RETURNS " + result(function))
        + "\n LANGUAGE "
        + function.language().name().toLowerCase(Locale.ROOT)
        + (traits.isEmpty() ? "" : "\n" + traits)
        + (function.traits().standardBody()
            ? "\n" + body(function)
            : "\nAS " + quote + function.body() + quote)
        + "\n";
  }

  /**
   * The statement that makes a trigger.
   *
   * @param relationName names its table
   */
  String definition(
      TableTrigger listed,
      CatalogObjects objects,
      Function<QualifiedName, String> relationName,
      boolean pretty) {
    TriggerDefinition trigger = new DumpRules(objects, schemas).shown(listed);
    String columns =
        trigger.columns().isEmpty()
            ? ""
            : " OF "
                + trigger.columns().stream()
                    .map(SchemaNames::quoted)
                    .collect(Collectors.joining(", "));
    String events =
        Stream.of("INSERT", "DELETE", "UPDATE", "TRUNCATE")
            .map(TriggerDefinition.Event::valueOf)
            .filter(trigger.events()::contains)
            .map(event -> event + (event == TriggerDefinition.Event.UPDATE ? columns : ""))
            .collect(Collectors.joining(" OR "));
    String function =
        BuiltInFunctions.of(listed.functionOid()) instanceof BuiltInFunctions.Signature builtIn
            ? SchemaNames.quoted(builtIn.name())
            : schemas.text(
                TriggerFunctions.of(trigger, objects.catalog()).name(),
                objects.catalog()::hasFunction);
    String arguments =
        trigger.arguments().stream()
            .map(argument -> "'" + argument.replace("'", "''") + "'")
            .collect(Collectors.joining(", "));
    return (trigger.isConstraint() ? "CREATE CONSTRAINT TRIGGER " : "CREATE TRIGGER ")
        + SchemaNames.quoted(trigger.name())
        + " "
        + objects.catalog().timingOf(trigger)
        + " "
        + events
        + " ON "
        + relationName.apply(objects.catalog().relationOf(trigger))
        + RoutineText.traits(trigger, objects.catalog(), relationName)
        + (trigger.eachRow() ? " FOR EACH ROW" : " FOR EACH STATEMENT")
        + (trigger.condition() == null
            ? ""
            : " WHEN (" + PostgresText.expression(trigger.condition(), naming, pretty) + ")")
        + " EXECUTE FUNCTION "
        + function
        + "("
        + arguments
        + ")";
  }
}
