package io.phenixdb.parser.ddl;

import static io.phenixdb.parser.tree.Texts.clause;
import static io.phenixdb.parser.tree.Texts.wordsIf;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** A column or expression of an index with its operator class and direction. */
public final class IndexColumn extends SyntaxNode {

  /** A simple name, or an expression. */
  public final SqlNode expression;

  /** The operator class, or null. */
  public final @Nullable SqlIdentifier operatorClass;

  /** Whether the order is descending. */
  public final boolean descending;

  /** Whether NULL comes before all values. */
  public final boolean nullsFirst;

  /** Creates a column of an index. */
  public IndexColumn(
      SqlParserPos position,
      SqlNode expression,
      @Nullable SqlIdentifier operatorClass,
      boolean descending,
      boolean nullsFirst) {
    super(position, "INDEX COLUMN");
    this.expression = expression;
    this.operatorClass = operatorClass;
    this.descending = descending;
    this.nullsFirst = nullsFirst;
  }

  @Override
  protected void write(SqlWriter writer) {
    if (expression instanceof SqlIdentifier) {
      Texts.write(writer, expression);
    } else {
      Texts.enclosed(writer, expression);
    }
    clause(writer, "", operatorClass);
    wordsIf(descending, writer, "DESC");
    wordsIf(nullsFirst != descending, writer, nullsFirst ? "NULLS FIRST" : "NULLS LAST");
  }
}
