package io.phenixdb.parser.foreign;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** The action {@code [ALTER COLUMN column] OPTIONS (...)} of ALTER FOREIGN TABLE. */
public final class SetForeignOptions extends SyntaxNode {
  /** The column; null for the options of the table. */
  public final @Nullable SqlIdentifier column;

  /** The entries of OPTIONS. */
  public final List<OptionChange> options;

  /** Creates the node. */
  public SetForeignOptions(
      SqlParserPos position, @Nullable SqlIdentifier column, List<OptionChange> options) {
    super(position, "OPTIONS");
    this.column = column;
    this.options = List.copyOf(options);
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, "ALTER COLUMN", column);
    OptionChange.write(writer, options);
  }
}
