package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code CREATE [TEMPORARY] SEQUENCE [IF NOT EXISTS] name [options]}. */
public final class CreateSequence extends Statement {

  private final SqlIdentifier name;
  private final boolean temporary;
  private final boolean ifNotExists;
  private final SequenceOptions options;

  /** Creates the node. */
  public CreateSequence(
      SqlParserPos position,
      SqlIdentifier name,
      boolean temporary,
      boolean ifNotExists,
      SequenceOptions options) {
    super(position);
    this.name = name;
    this.temporary = temporary;
    this.ifNotExists = ifNotExists;
    this.options = options;
  }

  /** Returns the name, perhaps with its schema. */
  public SqlIdentifier name() {
    return name;
  }

  /** Returns whether the sequence ends with its session. */
  public boolean temporary() {
    return temporary;
  }

  /** Returns whether an existing sequence is no error. */
  public boolean ifNotExists() {
    return ifNotExists;
  }

  /** Returns start, step and bounds. */
  public SequenceOptions options() {
    return options;
  }

  @Override
  public String title() {
    return "CREATE SEQUENCE";
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(temporary ? "CREATE TEMPORARY SEQUENCE" : title());
    Texts.wordsIf(ifNotExists, writer, "IF NOT EXISTS");
    Texts.write(writer, name);
    options.write(writer);
  }
}
