package io.phenixdb.parser.tier;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code EXPLAIN TIER POLICY [name]}: the dry run of a policy, or of placement by cost. */
public final class ExplainTierPolicy extends Statement {

  /** The policy, or null. */
  public final @Nullable SqlIdentifier name;

  /** Creates the node. */
  public ExplainTierPolicy(SqlParserPos position, @Nullable SqlIdentifier name) {
    super(position, "EXPLAIN TIER POLICY");
    this.name = name;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword("EXPLAIN TIER");
    if (name == null) {
      writer.keyword("POLICY");
    }
    Texts.clause(writer, "POLICY", name);
  }
}
