package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code DROP TIER POLICY [IF EXISTS] name}. */
public final class DropTierPolicy extends SyntaxNode {

  private final SqlIdentifier name;
  private final boolean ifExists;

  /** Creates the node. */
  public DropTierPolicy(SqlParserPos position, SqlIdentifier name, boolean ifExists) {
    super(position);
    this.name = name;
    this.ifExists = ifExists;
  }

  /** Returns the simple name of the policy. */
  public SqlIdentifier name() {
    return name;
  }

  /** Returns whether an absent policy is no error. */
  public boolean ifExists() {
    return ifExists;
  }

  @Override
  public String title() {
    return "DROP TIER POLICY";
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifExists, writer, "IF EXISTS");
    Texts.write(writer, name);
  }
}
