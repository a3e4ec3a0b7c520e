package io.phenixdb.parser.tree;

import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ONLY name}: a table without the tables that inherit it, and without its partitions. */
public final class OnlyName extends SqlIdentifier {

  private final boolean includesPartitions;

  private OnlyName(List<String> names, SqlParserPos position, boolean includesPartitions) {
    super(names, position);
    this.includesPartitions = includesPartitions;
  }

  /** Returns a name with ONLY before it. */
  public static SqlIdentifier of(SqlIdentifier name) {
    return new OnlyName(name.names, name.getParserPosition(), false);
  }

  /**
   * Returns a name for all rows that a table stores, which include those of its partitions. It is
   * for composed queries, and has no spelling in SQL.
   */
  public static SqlIdentifier withPartitions(SqlIdentifier name) {
    return new OnlyName(name.names, name.getParserPosition(), true);
  }

  /** Returns another name in the place of one, with ONLY if that has it. */
  public static SqlIdentifier like(SqlIdentifier old, SqlIdentifier name) {
    return old instanceof OnlyName only
        ? new OnlyName(name.names, name.getParserPosition(), only.includesPartitions)
        : name;
  }

  /** Returns whether it is a name of {@link #withPartitions}. */
  public boolean includesPartitions() {
    return includesPartitions;
  }

  @Override
  public SqlNode clone(SqlParserPos position) {
    return new OnlyName(names, position, includesPartitions);
  }

  @Override
  public void unparse(SqlWriter writer, int leftPrecedence, int rightPrecedence) {
    writer.keyword("ONLY");
    super.unparse(writer, leftPrecedence, rightPrecedence);
  }
}
