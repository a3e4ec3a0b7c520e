package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code DISTRIBUTED BY (columns)}, {@code DISTRIBUTED BY SIMILARITY (column)} or {@code
 * DISTRIBUTED REPLICATED}: how a table is spread over the shards.
 */
public final class DistributionClause extends SyntaxNode {
  /** The forms, with their words after DISTRIBUTED. */
  public enum Form {
    HASH("BY"),
    SIMILARITY("BY SIMILARITY"),
    REPLICATED("REPLICATED");

    private final String words;

    Form(String words) {
      this.words = words;
    }
  }

  /** Which form was written. */
  public final Form form;

  private final SqlNodeList columns;

  /** Creates a clause; REPLICATED has no columns. */
  public DistributionClause(SqlParserPos position, Form form, SqlNodeList columns) {
    super(position, "DISTRIBUTED");
    this.form = form;
    this.columns = columns;
  }

  /** Returns the names of the columns of the distribution key. */
  public List<SqlIdentifier> columns() {
    return columns.stream().map(SqlIdentifier.class::cast).toList();
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword("DISTRIBUTED " + form.words);
    if (!columns.isEmpty()) {
      Texts.parenthesized(writer, columns);
    }
  }
}
