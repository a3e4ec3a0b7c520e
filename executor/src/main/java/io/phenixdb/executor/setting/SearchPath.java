package io.phenixdb.executor.setting;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The setting search_path. Immutable.
 *
 * @param text as SHOW prints it
 * @param names of its schemas, which need not exist
 */
public record SearchPath(String text, List<String> names) {
  private static final String OF_USER = "$user";

  public SearchPath {
    names = List.copyOf(names);
  }

  /** A path of one schema; an empty name leaves none. */
  public static SearchPath of(String schema) {
    return new SearchPath(
        schema.isEmpty() ? "" : Identifiers.text(schema),
        schema.isEmpty() ? List.of() : List.of(schema));
  }

  /** Reads names with commas between them; those without quotes are folded to lower case. */
  public static SearchPath parse(String text) {
    List<String> names = new ArrayList<>();
    StringBuilder name = new StringBuilder();
    boolean quoted = false;
    for (int i = 0; i <= text.length(); i++) {
      char c = i < text.length() ? text.charAt(i) : ',';
      if (c == '"' && quoted && text.startsWith("\"\"", i)) {
        name.append(text.charAt(++i));
      } else if (c == '"') {
        quoted = !quoted;
      } else if (c == ',' && !quoted) {
        names.add(name.toString());
        name.setLength(0);
      } else if (quoted || !Character.isWhitespace(c)) {
        name.append(quoted ? c : Character.toLowerCase(c));
      }
    }
    if (quoted) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT, "a quote in the search_path '" + text + "' is not closed");
    }
    names.removeIf(String::isEmpty);
    return new SearchPath(names.isEmpty() ? "" : text.strip(), names);
  }

  /**
   * The schemas that exist, as the catalog calls them. The system's schemas and the temporary one
   * are searched anyway, and are left out before others.
   */
  public List<String> schemas(Catalog catalog, String user) {
    List<String> all =
        names.stream()
            .map(name -> name.equals(OF_USER) ? user : name)
            .map(name ->
                name.equals(PlanningContext.POSTGRES_DEFAULT_SCHEMA)
                        && !catalog.schemas().contains(name)
                    ? Catalog.DEFAULT_SCHEMA
                    : name)
            .distinct()
            .toList();
    List<String> own = all.stream().filter(catalog.schemas()::contains).toList();
    return own.isEmpty()
        ? all.stream().filter(SystemTableDefinitions::isSystemSchema).toList()
        : Stream.concat(
                own.stream(),
                all.stream()
                    .filter(name ->
                        name.equals("information_schema")
                            || name.equals("sys")
                            || (name.equals(PlanningContext.POSTGRES_TEMPORARY_SCHEMA)
                                && !name.equals(all.getFirst()))))
            .toList();
  }

  /** Where names without a schema lead while none of the schemas exists. */
  public String fallback() {
    return names.stream()
        .filter(name -> !name.equals(OF_USER))
        .findFirst()
        .orElse(Catalog.DEFAULT_SCHEMA);
  }
}
