package io.phenixdb.planner.logical.lookup;

import io.phenixdb.parser.text.Spelling;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.DatabaseException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Adds "did you mean" to errors about tables and columns that do not exist. */
public final class NameSuggestions {
  /** A name, behind those of its schema or table. */
  private static final Pattern NAME =
      Pattern.compile("(?:\"?[\\p{L}\\p{N}_$]+\"?\\.)*\"?([\\p{L}\\p{N}_$]+)");

  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_]+");

  private NameSuggestions() {}

  /** The same error, with a hint if some name is nearly the one that was not found. */
  public static DatabaseException addTo(DatabaseException error, String sql, Catalog catalog) {
    String word = error.hint() == null ? nameAt(sql, error.line(), error.column()) : null;
    if (word == null) {
      return error;
    }
    Set<String> names =
        switch (error.state()) {
          case UNDEFINED_TABLE -> tables(catalog);
          case UNDEFINED_COLUMN -> columns(sql, catalog);
          default -> Set.of();
        };
    String nearest = names.contains(word) ? null : Spelling.nearest(word, names);
    return nearest == null
        ? error
        : new DatabaseException(
            error.state(),
            String.valueOf(error.getMessage()),
            error.line(),
            error.column(),
            "did you mean " + nearest + "?",
            error);
  }

  private static @Nullable String nameAt(String sql, int line, int column) {
    List<String> lines = sql.lines().toList();
    if (line < 1 || line > lines.size() || column < 1 || column > lines.get(line - 1).length()) {
      return null;
    }
    Matcher name =
        NAME.matcher(lines.get(line - 1)).region(column - 1, lines.get(line - 1).length());
    return name.lookingAt() ? name.group(1).toLowerCase(Locale.ROOT) : null;
  }

  private static Set<String> tables(Catalog catalog) {
    Set<String> names = new TreeSet<>();
    for (QualifiedName name : catalog.tables().keySet()) {
      names.add(name.name());
    }
    for (QualifiedName name : catalog.views().keySet()) {
      names.add(name.name());
    }
    return names;
  }

  /** The columns of all tables whose names occur in the statement. */
  private static Set<String> columns(String sql, Catalog catalog) {
    Set<String> words = new TreeSet<>();
    WORD.matcher(sql).results().forEach(word -> words.add(word.group().toLowerCase(Locale.ROOT)));
    Set<String> names = new TreeSet<>();
    for (TableDefinition table : catalog.tables().values()) {
      if (words.contains(table.name().name().toLowerCase(Locale.ROOT))) {
        table.columns().stream()
            .filter(column -> !column.isHidden())
            .forEach(column -> names.add(column.name()));
      }
    }
    return names;
  }

  /** The hint that names what is nearly a word, or null. */
  public static @Nullable String hint(String word, Collection<String> names) {
    String nearest = names.contains(word) ? null : Spelling.nearest(word, new TreeSet<>(names));
    return nearest == null ? null : "did you mean " + nearest + "?";
  }
}
