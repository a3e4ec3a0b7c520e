package io.phenixdb.parser.file;

import io.phenixdb.parser.tree.BuiltInName;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUnresolvedFunction;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * Makes the call that a file's name in FROM stands for: {@code TABLE(read_file('a.csv'))}.
 * Stateless.
 */
public final class FileCall {
  /** The function that reads a file of any format, as its name says. */
  public static final String ANY_FORMAT = "read_file";

  private FileCall() {}

  /** Returns the call for a name. */
  public static SqlNode of(SqlNode file) {
    SqlParserPos position = file.getParserPosition();
    SqlNode call =
        new SqlUnresolvedFunction(
                new BuiltInName(ANY_FORMAT, position),
                null,
                null,
                null,
                null,
                SqlFunctionCategory.USER_DEFINED_TABLE_FUNCTION)
            .createCall(position, file);
    return SqlStdOperatorTable.COLLECTION_TABLE.createCall(position, call);
  }
}
