package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ALTER DOMAIN name action}. */
public final class AlterDomain extends Statement {
  /** The name, perhaps with its schema. */
  public final SqlIdentifier name;

  /** What changes, as for a column. */
  public final SqlNode action;

  /**
   * Creates the node.
   *
   * @param action one of ALTER TABLE for a default, NOT NULL or a constraint, whose column is the
   *     domain
   */
  public AlterDomain(SqlParserPos position, SqlIdentifier name, SqlNode action) {
    super(position, "ALTER DOMAIN");
    this.name = name;
    this.action = action;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.write(writer, name);
    switch (action) {
      case SetColumnDefault set -> {
        SqlNode value = set.value;
        Texts.wordsIf(value == null, writer, "DROP DEFAULT");
        Texts.clause(writer, "SET DEFAULT", value);
      }
      case SetColumnNotNull set -> writer.keyword(set.notNull ? "SET NOT NULL" : "DROP NOT NULL");
      default -> Texts.write(writer, action);
    }
  }
}
