package io.phenixdb.parser.foreign;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code ALTER SERVER name OPTIONS (...)} or {@code ALTER SERVER name RENAME TO other}. */
public final class AlterServer extends Statement {
  /** The simple name. */
  public final SqlIdentifier name;

  /** The name behind RENAME TO, or null. */
  public final @Nullable SqlIdentifier newName;

  /** The entries of OPTIONS. */
  public final List<OptionChange> options;

  /** Creates the node. */
  public AlterServer(
      SqlParserPos position,
      SqlIdentifier name,
      @Nullable SqlIdentifier newName,
      List<OptionChange> options) {
    super(position, "ALTER SERVER");
    this.name = name;
    this.newName = newName;
    this.options = List.copyOf(options);
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.write(writer, name);
    Texts.clause(writer, "RENAME TO", newName);
    OptionChange.write(writer, options);
  }
}
