package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code SYSTEM VERSIONING [(WARM AFTER INTERVAL '7' DAY, DELETE AFTER ...)]}: a table keeps old
 * versions of its rows, in these tiers by the time since they ended.
 */
public final class VersioningClause extends SyntaxNode {

  private final SqlNodeList ages;

  /** Creates a clause; {@code ages} are {@link TierStep}s and may be empty. */
  public VersioningClause(SqlParserPos position, SqlNodeList ages) {
    super(position, "SYSTEM VERSIONING");
    this.ages = ages;
  }

  /** Returns the steps in the order of the text. */
  public List<TierStep> ages() {
    return ages.stream().map(TierStep.class::cast).toList();
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.listClause(writer, "", ages.isEmpty() ? null : ages);
  }
}
