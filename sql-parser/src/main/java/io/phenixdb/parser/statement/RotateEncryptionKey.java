package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ALTER DATABASE ROTATE ENCRYPTION KEY}: switches to the newest master key. */
public final class RotateEncryptionKey extends Statement {

  /** Creates the node. */
  public RotateEncryptionKey(SqlParserPos position) {
    super(position, "ALTER DATABASE");
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword("ALTER DATABASE ROTATE ENCRYPTION KEY");
  }
}
