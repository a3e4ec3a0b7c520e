package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code LOCK [TABLE] [ONLY] name, ... [IN mode MODE] [NOWAIT]}. */
public final class LockTables extends Statement {
  private final SqlNodeList tables;
  private final Mode mode;
  private final boolean atOnce;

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
    super(position);
    this.tables = tables;
    this.mode = mode;
    this.atOnce = atOnce;
  }

  /** Returns the names, perhaps with their schemas. */
  public SqlNodeList tables() {
    return tables;
  }

  /** Returns the mode; ACCESS EXCLUSIVE where the text names none. */
  public Mode mode() {
    return mode;
  }

  /** Returns whether it fails when another transaction has the lock. */
  public boolean atOnce() {
    return atOnce;
  }

  @Override
  public String title() {
    return "LOCK TABLE";
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.commaList(writer, tables);
    writer.keyword("IN " + mode.words() + " MODE" + (atOnce ? " NOWAIT" : ""));
  }
}
