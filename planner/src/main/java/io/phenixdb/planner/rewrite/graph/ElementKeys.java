package io.phenixdb.planner.rewrite.graph;

import io.phenixdb.storage.column.type.DataType;
import java.util.Collection;
import java.util.List;

/**
 * The types of element keys where vertices or edges of several tables come together, as in
 * VERTICES(p): the key column's type when all have one key column of one type, else VARCHAR. The
 * executor writes keys the same way.
 */
public record ElementKeys(ElementTables tables) {

  /** The common type of the keys of some element tables. */
  public DataType commonType(ElementKind kind, Collection<Integer> positions) {
    DataType common = null;
    for (int position : positions) {
      DataType type = type(kind, position);
      if (common != null && !common.equals(type)) {
        return DataType.VARCHAR;
      }
      common = type;
    }
    return common == null ? DataType.VARCHAR : common;
  }

  /** The type of the keys of one table; edges without a key are known by their row id. */
  private DataType type(ElementKind kind, int position) {
    List<Integer> key = tables.key(kind, position);
    return switch (key.size()) {
      case 0 -> DataType.BIGINT;
      case 1 -> tables.table(kind, position).columns().get(key.getFirst()).type();
      default -> DataType.VARCHAR;
    };
  }
}
