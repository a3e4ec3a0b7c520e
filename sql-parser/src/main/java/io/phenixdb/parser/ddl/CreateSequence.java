package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code CREATE [TEMPORARY] SEQUENCE [IF NOT EXISTS] name [options]}. */
public final class CreateSequence extends Statement {

  /** The name, perhaps with its schema. */
  public final SqlIdentifier name;

  /** Whether the sequence ends with its session. */
  public final boolean temporary;

  /** Whether an existing sequence is no error. */
  public final boolean ifNotExists;

  /** Start, step and bounds. */
  public final SequenceOptions options;

  /** Creates the node. */
  public CreateSequence(
      SqlParserPos position,
      SqlIdentifier name,
      boolean temporary,
      boolean ifNotExists,
      SequenceOptions options) {
    super(position, "CREATE SEQUENCE");
    this.name = name;
    this.temporary = temporary;
    this.ifNotExists = ifNotExists;
    this.options = options;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(temporary ? "CREATE TEMPORARY SEQUENCE" : title());
    Texts.wordsIf(ifNotExists, writer, "IF NOT EXISTS");
    Texts.write(writer, name);
    options.write(writer);
  }
}
