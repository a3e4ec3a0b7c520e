package io.phenixdb.parser.time;

import io.phenixdb.parser.ParseError;
import io.phenixdb.parser.tree.Children;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code PARTITION BY {RANGE | LIST} (column, ...) [interval]}. */
public final class PartitionClause extends SyntaxNode {
  private final boolean byList;
  private final SqlNodeList columns;
  private final @Nullable SqlNode width;

  private PartitionClause(
      SqlParserPos position, boolean byList, SqlNodeList columns, @Nullable SqlNode width) {
    super(position);
    this.byList = byList;
    this.columns = columns;
    this.width = width;
  }

  /**
   * Creates the node.
   *
   * @throws ParseError 0A000 for another method, and for a key that is no column
   */
  public static PartitionClause of(
      SqlParserPos position, SqlIdentifier method, SqlNodeList key, @Nullable SqlNode width) {
    String word = method.getSimple().toUpperCase(Locale.ROOT);
    if (!word.equals("RANGE") && !word.equals("LIST")) {
      throw ParseError.unsupported(
          method.getParserPosition(),
          "PARTITION BY " + word + " is not supported",
          "partition by RANGE or LIST, or not at all: all cores read any table");
    }
    for (SqlNode column : key) {
      if (!(column instanceof SqlIdentifier name && name.isSimple())) {
        throw ParseError.unsupported(
            column.getParserPosition(),
            "partitions by an expression are not supported",
            "partition by a generated column that holds it");
      }
    }
    return new PartitionClause(position, word.equals("LIST"), key, width);
  }

  /** Returns whether partitions list their values, or else have ranges. */
  public boolean byList() {
    return byList;
  }

  /** Returns the simple names of the key's columns. */
  public SqlNodeList columns() {
    return columns;
  }

  /** Returns the interval of a table that takes rows without a partition for them, or null. */
  public @Nullable SqlNode width() {
    return width;
  }

  @Override
  public String title() {
    return "PARTITION BY";
  }

  @Override
  protected List<@Nullable SqlNode> children() {
    return Arrays.asList(columns, width);
  }

  @Override
  protected SyntaxNode withChildren(SqlParserPos position, Children children) {
    return new PartitionClause(position, byList, children.list(0), children.findNode(1));
  }

  @Override
  protected List<Object> attributes() {
    return List.of(byList);
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.listClause(writer, byList ? "PARTITION BY LIST" : "PARTITION BY RANGE", columns);
    Texts.clause(writer, "", width);
  }
}
