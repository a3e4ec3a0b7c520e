package io.phenixdb.planner.rewrite.graph;

import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/** The columns of outer tables that the conditions of one path read; filled while it is planned. */
final class GivenColumns {
  private final OuterColumns outer;
  private final List<SqlIdentifier> columns = new ArrayList<>();
  private final List<DataType> types = new ArrayList<>();

  GivenColumns(OuterColumns outer) {
    this.outer = outer;
  }

  /** The position of a column among those read; a new one is added at the end. */
  int position(SqlIdentifier column) {
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).names.equals(column.names)) {
        return i;
      }
    }
    types.add(outer.type(column));
    columns.add(column);
    return columns.size() - 1;
  }

  List<SqlIdentifier> columns() {
    return columns;
  }

  List<DataType> types() {
    return types;
  }
}
