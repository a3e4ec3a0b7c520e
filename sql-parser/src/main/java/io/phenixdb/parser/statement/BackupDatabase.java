package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code BACKUP DATABASE TO uri}. */
public final class BackupDatabase extends Statement {

  /** A string literal. */
  public final SqlNode uri;

  /** Creates the node. */
  public BackupDatabase(SqlParserPos position, SqlNode uri) {
    super(position, "BACKUP DATABASE");
    this.uri = uri;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, "BACKUP DATABASE TO", uri);
  }
}
