package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** One step of a {@link TieringClause}: a tier, or DELETE, and the age from which it holds. */
public final class TierStep extends SyntaxNode {

  /** The tier, or null where rows are deleted. */
  public final @Nullable SqlIdentifier tier;

  /** The age, an interval literal, or null where the step holds from the start. */
  public final @Nullable SqlNode after;

  /** Creates a step; a null tier is DELETE, a null age is "from the start". */
  public TierStep(SqlParserPos position, @Nullable SqlIdentifier tier, @Nullable SqlNode after) {
    super(position, "TIER STEP");
    this.tier = tier;
    this.after = after;
  }

  @Override
  protected void write(SqlWriter writer) {
    if (tier == null) {
      writer.keyword("DELETE");
    } else {
      Texts.write(writer, tier);
    }
    Texts.clause(writer, "AFTER", after);
  }
}
