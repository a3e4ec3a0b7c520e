package io.phenixdb.planner.ddl.schema;

import io.phenixdb.planner.ddl.scope.DdlScope;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * What becomes of the definition of a table that is attached as a partition. A partition has no
 * history, rules or constraints of its own. Immutable.
 *
 * @param table the one that is attached
 * @param parent the partitioned table
 */
record AttachedTable(DdlScope scope, TableDefinition table, TableDefinition parent) {

  /** Refuses a table whose data or behaviour would be lost (55000). */
  void requireNothingLost(SqlNode place) {
    Catalog catalog = scope.catalog();
    refuse(place, table.versioning() != null, "its history", "DROP SYSTEM VERSIONING");
    refuse(place, !catalog.triggersOf(table.id()).isEmpty(), "its triggers", "DROP TRIGGER");
    refuse(
        place,
        catalog.rowPolicies().security(table.id()).enabled()
            || !catalog.rowPolicies().of(table.id()).isEmpty(),
        "its row level security",
        "DROP POLICY and DISABLE ROW LEVEL SECURITY");
    refuse(
        place,
        table.tiering() != null
            || catalog.tierPolicies().stream().anyMatch(policy -> policy.tableId() == table.id()),
        "its tiering rules",
        "SET TIERING NONE and DROP TIER POLICY");
  }

  private void refuse(SqlNode place, boolean has, String what, String remedy) {
    if (has) {
      throw StatementErrors.at(
          place,
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "table " + table.name() + " would lose " + what + " as a partition of " + parent.name(),
          "to give that up, use " + remedy + " first");
    }
  }

  /** A sentence about the constraints that the parent does not enforce; null without any. */
  @Nullable String notice() {
    Map<String, String> kept = constraints(parent);
    List<String> lost =
        constraints(table).entrySet().stream()
            .filter(constraint -> !kept.containsValue(constraint.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    return lost.isEmpty()
        ? null
        : "a partition has the constraints of "
            + parent.name()
            + " alone; dropped: "
            + String.join(", ", lost);
  }

  /** What each constraint demands, by its name. */
  private static Map<String, String> constraints(TableDefinition of) {
    Map<String, String> all = new LinkedHashMap<>();
    of.keys().forEach(key -> all.put(key.name(), "UNIQUE " + titles(of, key.columns())));
    of.foreignKeys()
        .forEach(key ->
            all.put(key.name(), titles(of, key.columns()) + " TO " + key.referencedTableId()));
    of.checks().forEach(check -> all.put(check.name(), check.sql()));
    return all;
  }

  private static List<String> titles(TableDefinition of, List<Integer> ordinals) {
    return ordinals.stream().map(ordinal -> of.columns().get(ordinal).title()).toList();
  }
}
