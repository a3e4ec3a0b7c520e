package io.phenixdb.planner.logical.lookup;

import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ValidTime;
import io.phenixdb.storage.error.SqlState;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/** Finds the period of a table that a statement names. Stateless. */
public final class Periods {
  private Periods() {}

  /**
   * The period of a name; 42704 where the table has another one or none.
   *
   * @param period of the table, or null
   */
  public static ValidTime find(SqlIdentifier name, String table, @Nullable ValidTime period) {
    String wanted = CatalogNames.last(name);
    if (period == null || !period.name().equals(wanted)) {
      throw StatementErrors.at(
          name,
          SqlState.UNDEFINED_OBJECT,
          "table \"" + table + "\" has no period \"" + wanted + "\"",
          "CREATE TABLE declares it: PERIOD FOR " + wanted + " (start, end)");
    }
    return period;
  }
}
