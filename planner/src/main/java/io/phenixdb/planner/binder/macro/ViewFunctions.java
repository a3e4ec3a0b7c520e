package io.phenixdb.planner.binder.macro;

import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.syntax.Trees;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** The functions that PostgreSQL defines system views by. psql and pgAdmin call them. Stateless. */
public final class ViewFunctions {
  /** Each function's view, and the columns that it has of that unless it has all. */
  private static final Map<String, String> VIEWS =
      Map.of(
          "pg_available_extensions", "pg_available_extensions name default_version comment",
          "pg_available_extension_versions",
              "pg_available_extension_versions name version superuser trusted relocatable schema requires comment",
          "pg_cursor", "pg_cursors",
          "pg_lock_status", "pg_locks",
          "pg_show_all_settings", "pg_settings",
          "pg_timezone_abbrevs", "pg_timezone_abbrevs",
          "pg_timezone_names", "pg_timezone_names");

  private ViewFunctions() {}

  /** Whether one has a name in lower case. */
  public static boolean has(String name) {
    return VIEWS.containsKey(name);
  }

  /** The query that a call of one stands for; null for another call. */
  public static @Nullable SqlNode query(String name, SqlCall call) {
    if (call.operandCount() > 0 || !(VIEWS.get(name) instanceof String line)) {
      return null;
    }
    List<String> words = List.of(line.split(" "));
    SqlNode view = Trees.name(SystemTableDefinitions.PG_CATALOG, words.getFirst());
    return words.size() == 1
        ? Selects.all(view)
        : Selects.of(Trees.names(words.subList(1, words.size())), view, null);
  }
}
