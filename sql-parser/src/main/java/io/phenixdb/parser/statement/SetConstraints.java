package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code SET CONSTRAINTS {ALL | name, ...} {DEFERRED | IMMEDIATE}}. */
public final class SetConstraints extends Statement {
  /** The names; none for ALL. */
  public final SqlNodeList names;

  /** Whether they wait for the commit. */
  public final boolean deferred;

  /** Creates the node. */
  public SetConstraints(SqlParserPos position, SqlNodeList names, boolean deferred) {
    super(position, "SET CONSTRAINTS");
    this.names = names;
    this.deferred = deferred;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(names.isEmpty() ? title() + " ALL" : title());
    SqlWriter.Frame frame = writer.startList("", "");
    Texts.separated(writer, names);
    writer.endList(frame);
    writer.keyword(deferred ? "DEFERRED" : "IMMEDIATE");
  }
}
