package io.phenixdb.parser.statement;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code ANALYZE [table, ...]} or {@code VACUUM [FULL] [table, ...]}. */
public final class AnalyzeTable extends Statement {

  private static final Set<String> OPTIONS =
      Set.of(
          "analyze",
          "buffer_usage_limit",
          "disable_page_skipping",
          "freeze",
          "index_cleanup",
          "only_database_stats",
          "parallel",
          "process_main",
          "process_toast",
          "skip_database_stats",
          "skip_locked",
          "truncate",
          "verbose");

  /** The names of the tables; none means all. */
  public final SqlNodeList tables;

  /** The columns that are listed for each table. All columns are analyzed in any case. */
  public final List<List<String>> columns;

  /** Whether deleted rows are erased from the files. */
  public final boolean full;

  /** Creates the node. */
  public AnalyzeTable(
      SqlParserPos position, SqlNodeList tables, List<List<String>> columns, boolean full) {
    super(position, full ? "VACUUM FULL" : "ANALYZE");
    this.columns = List.copyOf(columns);
    this.tables = tables;
    this.full = full;
  }

  /**
   * Refuses a word that is no option of PostgreSQL's VACUUM or ANALYZE. These options have no
   * effect.
   */
  public static void requireOption(SqlIdentifier name) {
    if (!OPTIONS.contains(name.getSimple())) {
      throw ParseError.syntax(
          name.getParserPosition(), "unrecognized option \"" + name.getSimple() + "\"", null);
    }
  }

  /** Reads the value of a Boolean option, which is on without one. */
  public static boolean isOn(@Nullable SqlNode value) {
    String text = value == null ? "on" : value.toString().toLowerCase(Locale.ROOT).replace("'", "");
    if (value != null && !text.matches("true|on|1|false|off|0")) {
      throw ParseError.syntax(value.getParserPosition(), "FULL requires a Boolean value", null);
    }
    return text.matches("true|on|1");
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.commaList(writer, tables);
  }
}
