package io.phenixdb.planner.statement.dml;

import io.phenixdb.planner.syntax.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;

/**
 * Makes a query of VALUES with DEFAULT among them. Each DEFAULT becomes NULL, and each column with
 * one gets a flag at the end of the row: {@code (1, DEFAULT), (2, 3)} becomes {@code (1, NULL,
 * TRUE), (2, 3, FALSE)}.
 *
 * @param rows the items of each row
 * @param positions of the columns that have a flag, in ascending order
 */
record DefaultFlags(List<List<SqlNode>> rows, List<Integer> positions) {

  /** The flags of a VALUES; rows of different lengths get none. */
  static DefaultFlags of(SqlCall values) {
    List<List<SqlNode>> rows = values.getOperandList().stream().map(DefaultFlags::items).toList();
    int width = rows.getFirst().size();
    if (rows.stream().anyMatch(row -> row.size() != width)) {
      return new DefaultFlags(rows, List.of());
    }
    return new DefaultFlags(
        rows,
        IntStream.range(0, width)
            .filter(position -> rows.stream().anyMatch(row -> isDefault(row.get(position))))
            .boxed()
            .toList());
  }

  /** The items of one row of VALUES. */
  static List<SqlNode> items(SqlNode row) {
    return row.getKind() == SqlKind.ROW ? ((SqlCall) row).getOperandList() : List.of(row);
  }

  static boolean isDefault(SqlNode item) {
    return item.getKind() == SqlKind.DEFAULT;
  }

  /** The items of a row with its flags. */
  List<SqlNode> flagged(List<SqlNode> row) {
    List<SqlNode> items = new ArrayList<>();
    row.forEach(item ->
        items.add(isDefault(item) ? SqlLiteral.createNull(item.getParserPosition()) : item));
    positions.forEach(position -> items.add(Trees.truth(isDefault(row.get(position)))));
    return items;
  }
}
