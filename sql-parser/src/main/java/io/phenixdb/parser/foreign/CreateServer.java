package io.phenixdb.parser.foreign;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code CREATE SERVER [IF NOT EXISTS] name FOREIGN DATA WRAPPER wrapper [OPTIONS (...)]}. */
public final class CreateServer extends Statement {
  /** The simple name. */
  public final SqlIdentifier name;

  /** Whether an existing server is no error. */
  public final boolean ifNotExists;

  /** The name of the foreign-data wrapper. */
  public final SqlIdentifier wrapper;

  /** The entries of OPTIONS. */
  public final List<OptionChange> options;

  /** Creates the node. */
  public CreateServer(
      SqlParserPos position,
      SqlIdentifier name,
      boolean ifNotExists,
      SqlIdentifier wrapper,
      List<OptionChange> options) {
    super(position, "CREATE SERVER");
    this.name = name;
    this.ifNotExists = ifNotExists;
    this.wrapper = wrapper;
    this.options = List.copyOf(options);
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifNotExists, writer, "IF NOT EXISTS");
    Texts.write(writer, name);
    Texts.clause(writer, "FOREIGN DATA WRAPPER", wrapper);
    OptionChange.write(writer, options);
  }
}
