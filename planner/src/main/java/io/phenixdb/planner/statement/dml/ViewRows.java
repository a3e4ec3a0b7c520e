package io.phenixdb.planner.statement.dml;

import io.phenixdb.storage.catalog.TableDefinition;
import java.util.Map;
import org.apache.calcite.sql.SqlNode;

/**
 * A simple view as what it shows of a table, for statements that change the table through it.
 *
 * @param table whose rows change
 * @param columns by the names of the view's columns, in their order: the ordinals of the table's
 *     columns that they are, or {@link #EXPRESSION}
 * @param rows for FROM: the rows of the view, with {@link #ROW_ID} and a column {@link #column} for
 *     each of the table
 * @param shown for FROM: what the view's columns are of any row of the table
 * @param checked for FROM: the same with the conditions that new rows must satisfy
 * @param checks by the names of these conditions in {@code checked}, the views that have them
 * @param user in whose name the table is changed
 */
record ViewRows(
    TableDefinition table,
    Map<String, Integer> columns,
    SqlNode rows,
    SqlNode shown,
    SqlNode checked,
    Map<String, String> checks,
    String user) {
  /** The ordinal of a column that is not a column of the table. */
  static final int EXPRESSION = -1;

  static final String ROW_ID = "$row";

  /** The name under which {@link #rows} has a column of the table. */
  static String column(int ordinal) {
    return "$c" + ordinal;
  }
}
