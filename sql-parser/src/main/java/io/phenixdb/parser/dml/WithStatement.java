package io.phenixdb.parser.dml;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code WITH name [(columns)] AS (statement), ... statement}, where one of the statements at least
 * changes rows. A WITH of queries alone before a query is Calcite's {@code SqlWith}.
 */
public final class WithStatement extends Statement {

  private final SqlNodeList items;

  /** The statement that may use the names. */
  public final SqlNode body;

  /**
   * Creates a statement.
   *
   * @param items a list of {@link SqlWithItem}, whose queries may be statements that change rows
   * @param body a query, or a statement that changes rows
   */
  public WithStatement(SqlParserPos position, SqlNodeList items, SqlNode body) {
    super(position, "WITH");
    this.items = items;
    this.body = body;
  }

  /** Returns what WITH names, in order. */
  public List<SqlWithItem> items() {
    return items.stream().map(SqlWithItem.class::cast).toList();
  }

  /** Returns whether a statement changes rows. */
  public static boolean isModification(SqlNode statement) {
    return switch (statement.getKind()) {
      case INSERT, UPDATE, DELETE, MERGE -> true;
      default -> false;
    };
  }

  @Override
  protected SqlKind operatorKind() {
    return SqlKind.OTHER;
  }

  @Override
  protected void write(SqlWriter writer) {

    boolean recursive = items().stream().anyMatch(item -> item.recursive.booleanValue());
    writer.keyword(recursive ? "WITH RECURSIVE" : "WITH");
    SqlWriter.Frame frame = writer.startList("", "");
    for (SqlWithItem item : items()) {
      writer.sep(",");
      writer.print(Identifiers.text(item.name.getSimple()));
      writer.setNeedWhitespace(true);
      Texts.listClause(writer, "", item.columnList);
      writer.keyword("AS");
      Texts.enclosedQuery(writer, item.query);
    }
    writer.endList(frame);
    Texts.write(writer, body);
  }
}
