package io.phenixdb.parser.foreign;

import io.phenixdb.parser.ddl.ColumnDefinition;
import io.phenixdb.parser.ddl.CreateTable;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code CREATE FOREIGN TABLE name (column type [OPTIONS (...)], ...) SERVER server [OPTIONS
 * (...)]}.
 */
public final class CreateForeignTable extends Statement {
  /** The name, the columns and the constraints. */
  public final CreateTable table;

  /** The options of columns, by their names. */
  public final Map<String, List<OptionChange>> columnOptions;

  /** The name of the server. */
  public final SqlIdentifier server;

  /** The entries of OPTIONS. */
  public final List<OptionChange> options;

  /** Creates the node. */
  public CreateForeignTable(
      SqlParserPos position,
      CreateTable table,
      Map<String, List<OptionChange>> columnOptions,
      SqlIdentifier server,
      List<OptionChange> options) {
    super(position, "CREATE FOREIGN TABLE");
    this.table = table;
    this.columnOptions = columnOptions;
    this.server = server;
    this.options = List.copyOf(options);
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(table.ifNotExists(), writer, "IF NOT EXISTS");
    Texts.write(writer, table.name());
    SqlWriter.Frame frame = writer.startList("(", ")");
    for (SqlNode element : table.clauses.elements()) {
      writer.sep(",");
      Texts.write(writer, element);
      if (element instanceof ColumnDefinition column) {
        OptionChange.write(writer, columnOptions.getOrDefault(column.name.getSimple(), List.of()));
      }
    }
    writer.endList(frame);
    Texts.clause(writer, "SERVER", server);
    OptionChange.write(writer, options);
  }
}
