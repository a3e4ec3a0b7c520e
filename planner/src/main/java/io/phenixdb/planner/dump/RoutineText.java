package io.phenixdb.planner.dump;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Writes functions and triggers as the statements that create them. Stateless. */
final class RoutineText {
  private RoutineText() {}

  static String of(FunctionDefinition function) {
    String quote = "$body$";
    for (int i = 1; (function.body() + "$").contains(quote); i++) {
      quote = "$body" + i + "$";
    }
    return "CREATE FUNCTION %s%s RETURNS %s LANGUAGE %s%s AS %s"
        .formatted(
            ObjectText.name(function.name()),
            parameters(function.parameters()),
            result(function),
            function.language().name().toLowerCase(Locale.ROOT),
            function.strict() ? " STRICT" : "",
            quote + function.body() + quote);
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
            (each.name().isEmpty() ? "" : Identifiers.text(each.name()) + " ")
                + each.type()
                + (each.defaultSql() == null ? "" : " DEFAULT " + each.defaultSql()))
        .collect(Collectors.joining(", ", "(", ")"));
  }

  static String of(TriggerDefinition trigger, Catalog catalog) {
    String columns =
        trigger.columns().isEmpty()
            ? ""
            : trigger.columns().stream()
                .map(Identifiers::text)
                .collect(Collectors.joining(", ", " OF ", ""));
    FunctionDefinition function =
        catalog.functions().values().stream()
            .filter(each -> each.id() == trigger.functionId())
            .findAny()
            .orElseThrow();
    return "CREATE TRIGGER %s %s %s ON %s FOR EACH %s%s EXECUTE FUNCTION %s(%s)"
        .formatted(
            Identifiers.text(trigger.name()),
            trigger.before() ? "BEFORE" : "AFTER",
            trigger.events().stream()
                .map(event -> event + (event == TriggerDefinition.Event.UPDATE ? columns : ""))
                .collect(Collectors.joining(" OR ")),
            ObjectText.name(requireNonNull(catalog.table(trigger.tableId())).name()),
            trigger.eachRow() ? "ROW" : "STATEMENT",
            trigger.condition() == null ? "" : " WHEN (" + trigger.condition() + ")",
            ObjectText.name(function.name()),
            trigger.arguments().stream()
                .map(ObjectText::literal)
                .collect(Collectors.joining(", ")));
  }
}
