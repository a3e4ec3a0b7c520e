package io.phenixdb.planner.statement.ddl.scope;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Searches the bodies that are strings. They resolve their names when they run, so they have no
 * dependencies. Stateless.
 */
public final class FunctionBodies {
  private FunctionBodies() {}

  /**
   * A warning about those of some functions that still have an old name in their bodies; null
   * without any.
   */
  public static @Nullable String warning(
      Catalog catalog, String oldName, Predicate<FunctionDefinition> candidates) {
    String names =
        catalog.functions().stream()
            .filter(function ->
                !function.traits().standardBody()
                    && mentions(function.body(), oldName)
                    && candidates.test(function))
            .map(function -> function.name().toString())
            .collect(Collectors.joining(", "));
    return names.isEmpty()
        ? null
        : "the bodies of functions are not rewritten; replace those that mean \""
            + oldName
            + "\": "
            + names;
  }

  /** Whether a text has a word in it, in any case. */
  public static boolean mentions(String text, String word) {
    for (int at = 0; at + word.length() <= text.length(); at++) {
      int end = at + word.length();
      if (text.regionMatches(true, at, word, 0, word.length())
          && (at == 0 || !Character.isJavaIdentifierPart(text.charAt(at - 1)))
          && (end == text.length() || !Character.isJavaIdentifierPart(text.charAt(end)))) {
        return true;
      }
    }
    return false;
  }
}
