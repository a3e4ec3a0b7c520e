package io.phenixdb.planner.rewrite.graph;

import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.plan.physical.ElementIdentifier;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlNode;

/**
 * The identifiers of vertices and edges, as in VERTEX_ID(v) and VERTICES(p). An identifier is the
 * value of the only key column, or an {@link ElementIdentifier}.
 */
public record ElementKeys(ElementTables tables) {

  /** The common type of the identifiers of some element tables. */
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

  /** The identifier of the row that a FROM item has of an element table. */
  public SqlNode identifier(ElementKind kind, int position, String alias, Names names) {
    List<SqlNode> parts = new ArrayList<>();
    for (int column : tables.key(kind, position)) {
      parts.add(names.column(alias, tables.table(kind, position), column));
    }
    if (parts.isEmpty()) {
      parts.add(names.name(alias, HiddenColumns.ROW_ID));
    }
    return identifier(kind, position, parts);
  }

  /** The identifier of the element of a table that has a key. */
  public SqlNode identifier(ElementKind kind, int position, List<SqlNode> key) {
    String table = table(kind, position);
    return ElementIdentifier.isPlainKey(table, key.size())
        ? key.getFirst()
        : Trees.call(
            "$ELEMENT_ID", Stream.concat(Stream.of(Trees.text(table)), key.stream()).toList());
  }

  /** The type of the identifiers of one table. An edge without a key has its row id as key. */
  private DataType type(ElementKind kind, int position) {
    List<Integer> key = tables.key(kind, position);
    if (!ElementIdentifier.isPlainKey(table(kind, position), key.size())) {
      return DataType.VARCHAR;
    }
    return key.isEmpty()
        ? DataType.BIGINT
        : tables.table(kind, position).columns().get(key.getFirst()).type();
  }

  private String table(ElementKind kind, int position) {
    return switch (kind) {
      case VERTEX -> ElementIdentifier.vertexTable(tables.graph(), position);
      case EDGE -> ElementIdentifier.edgeTable(tables.graph(), position);
    };
  }
}
