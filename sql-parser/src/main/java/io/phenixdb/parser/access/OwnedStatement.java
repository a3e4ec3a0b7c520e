package io.phenixdb.parser.access;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code REASSIGN OWNED BY role, ... TO role} and {@code DROP OWNED BY role, ... [CASCADE]}. */
public final class OwnedStatement extends Statement {
  /** The present owners. */
  public final SqlNodeList roles;

  /** The new owner; null for DROP OWNED. */
  public final @Nullable SqlIdentifier newOwner;

  /** Whether dependent objects are dropped too. */
  public final boolean cascade;

  OwnedStatement(
      SqlParserPos position, SqlNodeList roles, @Nullable SqlIdentifier newOwner, boolean cascade) {
    super(position, newOwner == null ? "DROP OWNED" : "REASSIGN OWNED");
    this.roles = roles;
    this.newOwner = newOwner;
    this.cascade = cascade;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title() + " BY");
    Texts.commaList(writer, roles);
    if (newOwner != null) {
      Texts.clause(writer, "TO", newOwner);
    }
    Texts.wordsIf(cascade, writer, "CASCADE");
  }
}
