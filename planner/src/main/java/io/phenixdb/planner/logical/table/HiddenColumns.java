package io.phenixdb.planner.logical.table;

import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.SystemVersioning;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The columns of base tables that {@code *} leaves out: pseudo-columns, index expressions, the
 * implicit period of a table with history, and the OID of a system table.
 */
public final class HiddenColumns {
  /** The row id, BIGINT NOT NULL. */
  public static final String ROW_ID = "$row_id";

  /** The name under which users read the row id, as a {@code tid}. */
  public static final String CTID = "ctid";

  /** The tier in which the row lives, VARCHAR NOT NULL. */
  public static final String TIER = "$tier";

  /** When the row was written, TIMESTAMP WITH TIME ZONE. */
  public static final String WRITTEN = "$written";

  /** When the row was read last, TIMESTAMP WITH TIME ZONE. */
  public static final String LAST_READ = "$last_read";

  /** Before its ordinal: a column of a table that is changed through its parent. */
  public static final String OF_HEIR = "$column_";

  /** NULL if the old or new row of a RETURNING clause does not exist. */
  public static final String PRESENT = "$row_present";

  /** In the RETURNING of an INSERT: 1 for a row that ON CONFLICT has updated, else 0. */
  public static final String XMAX = "$xmax";

  /** In the RETURNING of a MERGE: the value of {@code merge_action()}. */
  public static final String MERGE_ACTION = "$merge_action";

  /** The value of {@code HYBRID_RANK}, beside the columns of the view or subquery that it ranks. */
  public static final String HYBRID_RANK = "$hybrid_rank";

  /** Orders the rows of that view or subquery whose HYBRID_RANK is equal. */
  public static final String HYBRID_TIE = "$hybrid_tie";

  /** Before a number: a row id that a view or subquery passes to the query that locks its rows. */
  public static final String LOCKED = "$locked_";

  /** The pseudo-columns, in the order in which they stand behind a table's own columns. */
  public static final List<String> PSEUDO_COLUMNS = List.of(ROW_ID, TIER, WRITTEN, LAST_READ);

  /** Calcite puts a number behind a name that a row has twice. */
  private static final Pattern NAMES =
      Pattern.compile(
          PSEUDO_COLUMNS.stream()
              .map(name -> Pattern.quote(name) + "\\d*|")
              .collect(
                  Collectors.joining(
                      "",
                      "",
                      Pattern.quote(ColumnDefinition.INDEX_EXPRESSION)
                          + "\\d+|"
                          + Pattern.quote(ColumnDefinition.INDEX_CONDITION)
                          + "\\d+|"
                          + Pattern.quote(ColumnDefinition.INDEX_TERMS)
                          + "\\d+|"
                          + Pattern.quote(ColumnDefinition.REFERENCE_KEY)
                          + "\\d+|"
                          + Pattern.quote(OF_HEIR)
                          + "\\d+|"
                          + Pattern.quote(SystemVersioning.START)
                          + "\\d*|"
                          + Pattern.quote(SystemVersioning.END)
                          + "\\d*|"
                          + Pattern.quote(SystemTable.TABLE_OID)
                          + "\\d*")));

  private HiddenColumns() {}

  /** Whether a column name is one of them. */
  public static boolean isHidden(String name) {
    return name.startsWith("$")
        && (List.of(PRESENT, XMAX, MERGE_ACTION, HYBRID_RANK, HYBRID_TIE).contains(name)
            || name.startsWith(LOCKED)
            || NAMES.matcher(name).matches());
  }

  /** The hidden column that a name stands for if no other column has it; else null. */
  public static @Nullable String calledBy(String name) {
    return switch (name) {
      case CTID -> ROW_ID;
      case "xmax" -> XMAX;
      case "tableoid" -> SystemTable.TABLE_OID;
      case "row_start" -> SystemVersioning.START;
      case "row_end" -> SystemVersioning.END;
      default -> null;
    };
  }
}
