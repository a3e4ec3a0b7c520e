package io.phenixdb.parser;

import io.phenixdb.parser.tree.OnlyName;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.util.SqlShuttle;

/**
 * The cursor through which {@code pg_dump --inserts} reads a table with ONLY. pg_dump is shown a
 * partitioned table as a plain one, so there ONLY must include the partitions. Stateless.
 */
public final class DumpCursor {

  private static final String NAME = "_pg_dump_cursor";
  private static final String MARK = "/* " + NAME + " */";

  private DumpCursor() {}

  /**
   * The query of a cursor, with a comment before it if the cursor is pg_dump's.
   *
   * @param query with blanks in the place of the words before it
   */
  public static String marked(String cursor, String query) {
    return cursor.equals(NAME) ? MARK + query.substring(MARK.length()) : query;
  }

  /** The tree of a text, in which ONLY includes partitions if the text is {@link #marked}. */
  static SqlNode resolved(String sql, SqlNode tree) {
    if (!sql.startsWith(MARK)) {
      return tree;
    }
    SqlShuttle names =
        new SqlShuttle() {
          @Override
          public SqlNode visit(SqlIdentifier name) {
            return name instanceof OnlyName ? OnlyName.withPartitions(name) : name;
          }
        };
    return Objects.requireNonNull(tree.accept(names));
  }
}
