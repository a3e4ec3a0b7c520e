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
  private final @Nullable SqlIdentifier column;
  private final List<OptionChange> options;

  /** Creates the node. */
  public SetForeignOptions(
      SqlParserPos position, @Nullable SqlIdentifier column, List<OptionChange> options) {
    super(position);
    this.column = column;
    this.options = List.copyOf(options);
  }

  /** Returns the column; null for the options of the table. */
  public @Nullable SqlIdentifier column() {
    return column;
  }

  /** Returns the entries of OPTIONS. */
  public List<OptionChange> options() {
    return options;
  }

  @Override
  public String title() {
    return "OPTIONS";
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, "ALTER COLUMN", column);
    OptionChange.write(writer, options);
  }
}
