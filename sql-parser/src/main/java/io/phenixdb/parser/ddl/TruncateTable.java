package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code TRUNCATE [TABLE] name, ... [RESTART IDENTITY] [CASCADE]}. */
public final class TruncateTable extends Statement {

  /** The names. */
  public final SqlNodeList tables;

  /** Whether identity columns restart. */
  public final boolean restartIdentity;

  /** Whether referring tables are emptied too. */
  public final boolean cascade;

  /** Creates the node. */
  public TruncateTable(
      SqlParserPos position, SqlNodeList tables, boolean restartIdentity, boolean cascade) {
    super(position, "TRUNCATE TABLE");
    this.tables = tables;
    this.restartIdentity = restartIdentity;
    this.cascade = cascade;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.commaList(writer, tables);
    Texts.wordsIf(restartIdentity, writer, "RESTART IDENTITY");
    Texts.wordsIf(cascade, writer, "CASCADE");
  }
}
