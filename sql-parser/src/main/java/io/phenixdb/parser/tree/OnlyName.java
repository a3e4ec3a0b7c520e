package io.phenixdb.parser.tree;

import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ONLY name}: a table without the tables that inherit it. */
public final class OnlyName extends SqlIdentifier {
  private OnlyName(List<String> names, SqlParserPos position) {
    super(names, position);
  }

  /** Returns a name with ONLY before it. */
  public static SqlIdentifier of(SqlIdentifier name) {
    return new OnlyName(name.names, name.getParserPosition());
  }

  /** Returns another name in the place of one, with ONLY if that has it. */
  public static SqlIdentifier like(SqlIdentifier old, SqlIdentifier name) {
    return old instanceof OnlyName ? of(name) : name;
  }

  @Override
  public SqlNode clone(SqlParserPos position) {
    return new OnlyName(names, position);
  }

  @Override
  public void unparse(SqlWriter writer, int leftPrecedence, int rightPrecedence) {
    writer.keyword("ONLY");
    super.unparse(writer, leftPrecedence, rightPrecedence);
  }
}
