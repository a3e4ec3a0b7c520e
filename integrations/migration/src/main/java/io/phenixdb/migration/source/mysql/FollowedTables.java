package io.phenixdb.migration.source.mysql;

import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.Table;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the followed tables by the names in the binary log, as the server does. Immutable. */
final class FollowedTables {
  private final boolean ignoresCase;
  private final String database;
  private final Map<String, Table> tables = new HashMap<>();

  FollowedTables(SqlConnection connection, List<Table> followed) throws SQLException {
    Row server = connection.row("SELECT DATABASE(), @@lower_case_table_names");
    this.ignoresCase = server.number(1) != 0;
    this.database = fold(server.text(0));
    followed.forEach(table -> tables.put(fold(table.source().name()), table));
  }

  private String fold(String name) {
    return ignoresCase ? name.toLowerCase(Locale.ROOT) : name;
  }

  boolean isDatabase(String name) {
    return database.equals(fold(name));
  }

  @Nullable Table find(String inDatabase, String name) {
    return isDatabase(inDatabase) ? tables.get(fold(name)) : null;
  }

  Collection<Table> all() {
    return tables.values();
  }
}
