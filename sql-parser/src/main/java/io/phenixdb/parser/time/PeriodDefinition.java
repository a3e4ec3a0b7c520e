package io.phenixdb.parser.time;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code PERIOD FOR name (start, end)} of CREATE TABLE. */
public final class PeriodDefinition extends SyntaxNode {

  /** The name of the period that the database keeps. */
  public static final String SYSTEM_TIME = "system_time";

  /** The period's name. */
  public final SqlIdentifier name;

  /** The column that a row is valid from. */
  public final SqlIdentifier start;

  /** The column that a row is valid until. */
  public final SqlIdentifier end;

  /** Creates the node; all names are simple. */
  public PeriodDefinition(
      SqlParserPos position, SqlIdentifier name, SqlIdentifier start, SqlIdentifier end) {
    super(position, "PERIOD");
    this.name = name;
    this.start = start;
    this.end = end;
  }

  /** Returns whether it is the period that the database keeps. */
  public boolean isSystemTime() {
    return name.getSimple().equalsIgnoreCase(SYSTEM_TIME);
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword("PERIOD FOR");
    if (isSystemTime()) {
      writer.keyword("SYSTEM_TIME");
    } else {
      Texts.write(writer, name);
    }
    Texts.parenthesized(writer, List.of(start, end));
  }
}
