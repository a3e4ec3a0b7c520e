package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ALTER SEQUENCE [IF EXISTS] name options}, RESTART among them. */
public final class AlterSequence extends Statement {
  private final SqlIdentifier name;
  private final boolean ifExists;
  private final SequenceOptions options;

  /** Creates the node. */
  public AlterSequence(
      SqlParserPos position, SqlIdentifier name, boolean ifExists, SequenceOptions options) {
    super(position);
    this.name = name;
    this.ifExists = ifExists;
    this.options = options;
  }

  /** Returns the name, perhaps with its schema. */
  public SqlIdentifier name() {
    return name;
  }

  /** Returns whether a missing sequence is no error. */
  public boolean ifExists() {
    return ifExists;
  }

  /** Returns what changes. */
  public SequenceOptions options() {
    return options;
  }

  @Override
  public String title() {
    return "ALTER SEQUENCE";
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifExists, writer, "IF EXISTS");
    Texts.write(writer, name);
    options.write(writer);
  }
}
