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
  private final SqlIdentifier name;
  private final @Nullable SqlIdentifier newName;
  private final List<OptionChange> options;

  /** Creates the node. */
  public AlterServer(
      SqlParserPos position,
      SqlIdentifier name,
      @Nullable SqlIdentifier newName,
      List<OptionChange> options) {
    super(position);
    this.name = name;
    this.newName = newName;
    this.options = List.copyOf(options);
  }

  /** Returns the simple name. */
  public SqlIdentifier name() {
    return name;
  }

  /** Returns the name behind RENAME TO, or null. */
  public @Nullable SqlIdentifier newName() {
    return newName;
  }

  /** Returns the entries of OPTIONS. */
  public List<OptionChange> options() {
    return options;
  }

  @Override
  public String title() {
    return "ALTER SERVER";
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.write(writer, name);
    Texts.clause(writer, "RENAME TO", newName);
    OptionChange.write(writer, options);
  }
}
