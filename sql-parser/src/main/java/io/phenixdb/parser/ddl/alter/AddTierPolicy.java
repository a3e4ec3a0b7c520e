package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code ADD TIER POLICY name MOVE TO tier AFTER interval [OF NO ACCESS] [WHERE condition]}. */
public final class AddTierPolicy extends SyntaxNode {

  /** The simple name of the policy. */
  public final SqlIdentifier name;

  /** The target tier. */
  public final SqlIdentifier tier;

  /** The interval. */
  public final SqlNode after;

  /** Whether the interval counts from the last access instead of the age. */
  public final boolean ofNoAccess;

  /** Which rows it concerns, or null for all. */
  public final @Nullable SqlNode where;

  /** Creates the node. */
  public AddTierPolicy(
      SqlParserPos position,
      SqlIdentifier name,
      SqlIdentifier tier,
      SqlNode after,
      boolean ofNoAccess,
      @Nullable SqlNode where) {
    super(position, "ADD TIER POLICY");
    this.name = name;
    this.tier = tier;
    this.after = after;
    this.ofNoAccess = ofNoAccess;
    this.where = where;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), name);
    Texts.clause(writer, "MOVE TO", tier);
    Texts.clause(writer, "AFTER", after);
    Texts.wordsIf(ofNoAccess, writer, "OF NO ACCESS");
    Texts.clause(writer, "WHERE", where);
  }
}
