package io.phenixdb.planner.rewrite.graph;

import io.phenixdb.parser.expression.CollateOperator;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.column.batch.PaddedTexts;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeCollation;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/**
 * Makes joins compare keys as the graph index and foreign keys do: the type and the collation of
 * the referenced key decide which values are equal. Stateless.
 */
public final class KeyEquality {
  private KeyEquality() {}

  /** A column that refers to a key column, in a form that {@code =} compares as the key does. */
  public static SqlNode referring(SqlNode value, ColumnDefinition own, ColumnDefinition key) {
    SqlNode text = value;
    if (PaddedTexts.onlyFirstIsPadded(key.type(), own.type())) {
      text = Trees.call("RTRIM", value);
    } else if (PaddedTexts.onlyFirstIsPadded(own.type(), key.type())) {
      text = Trees.cast(value, DataType.VARCHAR);
    }
    if (key.type().collation() instanceof TypeCollation wanted && !wanted.deterministic()) {
      return Objects.equals(wanted, own.type().collation())
          ? text
          : collated(text, wanted.schema(), wanted.name());
    }
    return bytewise(text, own);
  }

  /** The value of a column, in a form that {@code =} compares by its bytes. */
  public static SqlNode bytewise(SqlNode value, ColumnDefinition column) {
    return column.type().hasNondeterministicCollation()
        ? collated(value, SystemTableDefinitions.PG_CATALOG, "C")
        : value;
  }

  private static SqlNode collated(SqlNode value, String schema, String name) {
    return CollateOperator.of(
        value, new SqlIdentifier(List.of(schema, name), value.getParserPosition()));
  }
}
