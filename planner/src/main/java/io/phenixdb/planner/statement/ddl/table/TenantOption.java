package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.tree.OptionEntry;
import io.phenixdb.planner.statement.ddl.scope.Options;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TenantColumns;
import io.phenixdb.storage.error.SqlState;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;

/** Applies the table option {@code tenant_column}. Other options have no effect. Stateless. */
public final class TenantOption {
  private TenantOption() {}

  /** Sets or resets the option if a list has it. */
  public static void apply(TableDraft draft, SqlNodeList options, boolean reset) {
    for (SqlNode node : options) {
      OptionEntry option = (OptionEntry) node;
      if (Options.name(option).equals(TenantColumns.OPTION)) {
        int id = reset ? -1 : column(draft, option).id();
        draft.columns.replaceAll(column -> column.asTenant(column.id() == id));
      }
    }
  }

  /** Throws 42804 unless the declared column has a type that can name tenants. */
  public static void requireType(TableDraft draft, SqlNode place) {
    for (ColumnDefinition column : draft.columns) {
      if (column.tenant() && !TenantColumns.accepts(column.type())) {
        throw StatementErrors.at(
            place,
            SqlState.DATATYPE_MISMATCH,
            "the tenant column \"" + column.name() + "\" cannot be of type " + column.type(),
            "choose a column of integers, texts or UUIDs");
      }
    }
  }

  private static ColumnDefinition column(TableDraft draft, OptionEntry option) {
    String name = Options.text(option, option.value);
    return draft.columns.stream()
        .filter(column -> !column.isHidden() && column.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            StatementErrors.at(
                option,
                SqlState.UNDEFINED_COLUMN,
                "column \"" + name + "\" of table " + draft.name + " does not exist"));
  }
}
