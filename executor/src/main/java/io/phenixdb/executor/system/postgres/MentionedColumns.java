package io.phenixdb.executor.system.postgres;

import io.phenixdb.parser.text.SqlTokens;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.List;
import java.util.TreeMap;

/** Finds the columns that a condition in canonical text is about. Stateless. */
public final class MentionedColumns {

  private MentionedColumns() {}

  /** Their names in the order of the table; keywords are in upper case, so they are none. */
  public static List<String> of(String condition, TableDefinition table) {
    TreeMap<Integer, String> found = new TreeMap<>();
    for (SqlTokens token = new SqlTokens(condition); token.next(); ) {
      String name =
          switch (token.kind()) {
            case NAME -> token.identifier();
            case WORD -> condition.startsWith("(", token.end()) ? null : token.text();
            default -> null;
          };
      int ordinal = name == null ? -1 : table.columnOrdinal(name);
      if (ordinal >= 0) {
        found.put(ordinal, name);
      }
    }
    return List.copyOf(found.values());
  }
}
