package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code LOCK [TABLE] [ONLY] name, ... [IN mode MODE] [NOWAIT]}. */
public final class LockTables extends Statement {
  /** The names, perhaps with their schemas. */
  public final SqlNodeList tables;

  /** The mode; ACCESS EXCLUSIVE where the text names none. */
  public final Mode mode;

  /** Whether it fails when another transaction has the lock. */
  public final boolean atOnce;

  /** PostgreSQL's modes, the weakest first. */
  public enum Mode {
    ACCESS_SHARE,
    ROW_SHARE,
    ROW_EXCLUSIVE,
    SHARE_UPDATE_EXCLUSIVE,
    SHARE,
    SHARE_ROW_EXCLUSIVE,
    EXCLUSIVE,
    ACCESS_EXCLUSIVE;

    /** Returns the words of the mode. */
    public String words() {
      return name().replace('_', ' ');
    }
  }

  /**
   * Creates the node.
   *
   * @param atOnce NOWAIT: fails when another transaction has the lock
   */
  public LockTables(SqlParserPos position, SqlNodeList tables, Mode mode, boolean atOnce) {
    super(position, "LOCK TABLE");
    this.tables = tables;
    this.mode = mode;
    this.atOnce = atOnce;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.commaList(writer, tables);
    writer.keyword("IN " + mode.words() + " MODE" + (atOnce ? " NOWAIT" : ""));
  }
}
