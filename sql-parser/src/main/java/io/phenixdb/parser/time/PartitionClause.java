package io.phenixdb.parser.time;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code PARTITION BY {RANGE | LIST | HASH} (expression, ...) [interval]}. */
public final class PartitionClause extends SyntaxNode {
  /** What bounds are. */
  public enum Method {
    RANGE,
    LIST,
    HASH
  }

  /** What bounds are. */
  public final Method method;

  /** The key's columns and expressions. */
  public final SqlNodeList columns;

  /** The interval of a table that takes rows without a partition for them, or null. */
  public final @Nullable SqlNode width;

  private PartitionClause(
      SqlParserPos position, Method method, SqlNodeList columns, @Nullable SqlNode width) {
    super(position, "PARTITION BY");
    this.method = method;
    this.columns = columns;
    this.width = width;
  }

  /**
   * Creates the node.
   *
   * @throws ParseError 42601 for an unknown method
   */
  public static PartitionClause of(
      SqlParserPos position, SqlIdentifier method, SqlNodeList key, @Nullable SqlNode width) {
    for (Method known : Method.values()) {
      if (known.name().equalsIgnoreCase(method.getSimple())) {
        return new PartitionClause(position, known, key, width);
      }
    }
    throw ParseError.syntax(
        method.getParserPosition(),
        "there is no partitioning by " + method.getSimple(),
        "write RANGE, LIST or HASH");
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.listClause(writer, "PARTITION BY " + method, columns);
    Texts.clause(writer, "", width);
  }
}
