package io.phenixdb.planner.rewrite.routine;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.text.TokenCursor;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition.BuiltIn;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the function of a trigger. A built-in one is written for the trigger's arguments.
 * Stateless.
 */
public final class TriggerFunctions {
  /** The name of a trigger's row as it will be. */
  public static final String NEW = "new";

  /** The name of a trigger's row as it was. */
  public static final String OLD = "old";

  private static final String SCHEMA = "pg_catalog";

  /** The arguments before the text columns: the tsvector column, and the language or its column. */
  public static final int BEFORE_TEXTS = 2;

  private static final Set<String> STATEMENT_WORDS =
      Set.of(
          "select",
          "table",
          "insert",
          "update",
          "delete",
          "merge",
          "truncate",
          "copy",
          "perform",
          "execute");

  private TriggerFunctions() {}

  /** The built-in function of a name, or null. */
  public static @Nullable BuiltIn named(List<String> name) {
    return Stream.of(BuiltIn.values())
        .filter(each ->
            name.equals(List.of(nameOf(each))) || name.equals(List.of(SCHEMA, nameOf(each))))
        .findFirst()
        .orElse(null);
  }

  private static String nameOf(BuiltIn function) {
    return function.name().toLowerCase(Locale.ROOT);
  }

  /** The function that a trigger runs. */
  public static FunctionDefinition of(TriggerDefinition trigger, Catalog catalog) {
    BuiltIn function = trigger.traits().builtIn();
    if (function == null) {
      return requireNonNull(catalog.function(trigger.functionId()));
    }
    List<String> arguments = trigger.arguments();
    String statement =
        switch (function) {
          case TSVECTOR_UPDATE_TRIGGER -> updateOfWords(arguments, "TG_ARGV[1]");
          case TSVECTOR_UPDATE_TRIGGER_COLUMN ->
              updateOfWords(
                  arguments, fields("NEW", arguments.subList(1, BEFORE_TEXTS)) + "::text");
          // Equal values such as 1.0 and 1.00 are still a change.
          case SUPPRESS_REDUNDANT_UPDATES_TRIGGER ->
              "IF NEW::text = OLD::text THEN RETURN NULL; END IF;";
        };
    return new FunctionDefinition(
        0,
        new QualifiedName(SCHEMA, nameOf(function)),
        List.of(),
        null,
        List.of(),
        false,
        FunctionDefinition.Language.PLPGSQL,
        "BEGIN " + statement + " RETURN NEW; END",
        false,
        null,
        null);
  }

  /**
   * Whether a trigger may read or write tables while its statement writes rows: its condition or
   * the function of a BEFORE trigger has a statement, a subquery, or a user-defined function.
   */
  public static boolean mayAccessTables(TriggerDefinition trigger, Catalog catalog) {
    Set<String> words = new HashSet<>(STATEMENT_WORDS);
    catalog.functions().forEach(function -> words.add(function.name().name()));
    return Stream.of(trigger.condition(), trigger.before() ? of(trigger, catalog).body() : null)
        .anyMatch(sql -> sql != null && new TokenCursor(sql).holdsAny(words));
  }

  /** An update that changes the words and no text keeps its own words. */
  private static String updateOfWords(List<String> arguments, String language) {
    List<String> texts = arguments.subList(BEFORE_TEXTS, arguments.size());
    return """
    IF TG_OP = 'INSERT' OR NEW.%1$s IS NOT DISTINCT FROM OLD.%1$s OR ROW(%2$s) IS DISTINCT FROM ROW(%3$s)
    THEN NEW.%1$s := to_tsvector(%4$s, concat_ws(' ', %2$s)); END IF;\
    """
        .formatted(
            Identifiers.text(arguments.getFirst()),
            fields("NEW", texts),
            fields("OLD", texts),
            language);
  }

  private static String fields(String row, List<String> columns) {
    return columns.stream()
        .map(column -> row + "." + Identifiers.text(column))
        .collect(Collectors.joining(", "));
  }
}
