package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code CREATE COLLATION [IF NOT EXISTS] name {(option = value, ...) | FROM other}}. */
public final class CreateCollation extends Statement {
  /** The new name. */
  public final SqlIdentifier name;

  /** Whether an existing collation of the name is no error. */
  public final boolean ifNotExists;

  /** A list of options, or the name of the collation that is copied. */
  public final SqlNode source;

  /** Creates the node. */
  public CreateCollation(
      SqlParserPos position, SqlIdentifier name, boolean ifNotExists, SqlNode source) {
    super(position, "CREATE COLLATION");
    this.name = name;
    this.ifNotExists = ifNotExists;
    this.source = source;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifNotExists, writer, "IF NOT EXISTS");
    Texts.write(writer, name);
    if (source instanceof SqlNodeList options) {
      Texts.parenthesized(writer, options);
    } else {
      Texts.clause(writer, "FROM", source);
    }
  }
}
