package io.phenixdb.parser.statement;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.tree.Children;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code ANALYZE [table, ...]}: gathers statistics. */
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

  private final SqlNodeList tables;
  private final List<List<String>> columns;

  /** Creates the node. */
  public AnalyzeTable(SqlParserPos position, SqlNodeList tables, List<List<String>> columns) {
    super(position);
    this.columns = List.copyOf(columns);
    this.tables = tables;
  }

  /**
   * Refuses a word that is no option of PostgreSQL's VACUUM or ANALYZE. The options have no effect.
   */
  public static void requireOption(SqlIdentifier name) {
    if (!OPTIONS.contains(name.getSimple())) {
      throw ParseError.syntax(
          name.getParserPosition(), "unrecognized option \"" + name.getSimple() + "\"", null);
    }
  }

  /** Returns the names of the tables; none means all. */
  public SqlNodeList tables() {
    return tables;
  }

  /** Returns the columns that are listed for each table. All columns are analyzed in any case. */
  public List<List<String>> columns() {
    return columns;
  }

  @Override
  public String title() {
    return "ANALYZE";
  }

  @Override
  protected List<@Nullable SqlNode> children() {
    return List.<SqlNode>of(tables);
  }

  @Override
  protected SyntaxNode withChildren(SqlParserPos position, Children children) {
    return new AnalyzeTable(position, children.list(0), columns);
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.commaList(writer, tables);
  }
}
