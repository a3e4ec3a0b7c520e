package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code BACKUP VERIFY uri}. */
public final class VerifyBackup extends Statement {

  /** A string literal. */
  public final SqlNode uri;

  /** Creates the node. */
  public VerifyBackup(SqlParserPos position, SqlNode uri) {
    super(position, "BACKUP VERIFY");
    this.uri = uri;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), uri);
  }
}
