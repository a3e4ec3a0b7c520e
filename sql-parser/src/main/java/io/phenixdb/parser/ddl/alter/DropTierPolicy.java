package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code DROP TIER POLICY [IF EXISTS] name}. */
public final class DropTierPolicy extends SyntaxNode {

  /** The simple name of the policy. */
  public final SqlIdentifier name;

  /** Whether an absent policy is no error. */
  public final boolean ifExists;

  /** Creates the node. */
  public DropTierPolicy(SqlParserPos position, SqlIdentifier name, boolean ifExists) {
    super(position, "DROP TIER POLICY");
    this.name = name;
    this.ifExists = ifExists;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifExists, writer, "IF EXISTS");
    Texts.write(writer, name);
  }
}
