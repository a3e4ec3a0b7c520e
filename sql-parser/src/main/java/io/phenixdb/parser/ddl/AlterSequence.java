package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ALTER SEQUENCE [IF EXISTS] name options}, RESTART among them. */
public final class AlterSequence extends Statement {
  /** The name, perhaps with its schema. */
  public final SqlIdentifier name;

  /** Whether a missing sequence is no error. */
  public final boolean ifExists;

  /** What changes. */
  public final SequenceOptions options;

  /** Creates the node. */
  public AlterSequence(
      SqlParserPos position, SqlIdentifier name, boolean ifExists, SequenceOptions options) {
    super(position, "ALTER SEQUENCE");
    this.name = name;
    this.ifExists = ifExists;
    this.options = options;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifExists, writer, "IF EXISTS");
    Texts.write(writer, name);
    options.write(writer);
  }
}
