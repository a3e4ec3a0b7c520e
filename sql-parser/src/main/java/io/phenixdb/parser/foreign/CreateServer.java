package io.phenixdb.parser.foreign;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code CREATE SERVER [IF NOT EXISTS] name FOREIGN DATA WRAPPER wrapper [OPTIONS (...)]}. */
public final class CreateServer extends Statement {
  private final SqlIdentifier name;
  private final boolean ifNotExists;
  private final SqlIdentifier wrapper;
  private final List<OptionChange> options;

  /** Creates the node. */
  public CreateServer(
      SqlParserPos position,
      SqlIdentifier name,
      boolean ifNotExists,
      SqlIdentifier wrapper,
      List<OptionChange> options) {
    super(position);
    this.name = name;
    this.ifNotExists = ifNotExists;
    this.wrapper = wrapper;
    this.options = List.copyOf(options);
  }

  /** Returns the simple name. */
  public SqlIdentifier name() {
    return name;
  }

  /** Returns whether an existing server is no error. */
  public boolean ifNotExists() {
    return ifNotExists;
  }

  /** Returns the name of the foreign-data wrapper. */
  public SqlIdentifier wrapper() {
    return wrapper;
  }

  /** Returns the entries of OPTIONS. */
  public List<OptionChange> options() {
    return options;
  }

  @Override
  public String title() {
    return "CREATE SERVER";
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
