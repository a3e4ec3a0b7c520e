package io.phenixdb.parser.ddl.alter;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.ddl.DistributionClause;
import io.phenixdb.parser.tree.Children;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.Collections;
import java.util.List;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code SET DISTRIBUTED ...} of ALTER TABLE. */
public final class SetDistribution extends SyntaxNode {
  private final DistributionClause clause;

  /** Creates the node. */
  public SetDistribution(SqlParserPos position, DistributionClause clause) {
    super(position);
    this.clause = clause;
  }

  /** Returns the new clause of the table. */
  public DistributionClause clause() {
    return clause;
  }

  @Override
  public String title() {
    return "SET DISTRIBUTED";
  }

  @Override
  protected List<@Nullable SqlNode> children() {
    return Collections.singletonList(clause);
  }

  @Override
  protected SyntaxNode withChildren(SqlParserPos position, Children children) {
    return new SetDistribution(
        position, requireNonNull(children.find(0, DistributionClause.class)));
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, "SET", clause);
  }
}
