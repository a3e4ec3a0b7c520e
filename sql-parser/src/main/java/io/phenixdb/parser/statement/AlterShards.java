package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Children;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.SyntaxNode;
import java.util.List;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code ALTER DATABASE {ADD SHARDS [IF NOT EXISTS] count | SPLIT SHARD number | REBALANCE
 * SHARDS}}.
 */
public final class AlterShards extends Statement {
  /** What is done, with its words. */
  public enum Action {
    ADD("ADD SHARDS"),
    ADD_IF_NONE("ADD SHARDS IF NOT EXISTS"),
    SPLIT("SPLIT SHARD"),
    REBALANCE("REBALANCE SHARDS");

    private final String words;

    Action(String words) {
      this.words = words;
    }
  }

  private final Action action;
  private final int number;

  /** Creates the node; REBALANCE has the number 0. */
  public AlterShards(SqlParserPos position, Action action, int number) {
    super(position);
    this.action = action;
    this.number = number;
  }

  /** Returns what is done. */
  public Action action() {
    return action;
  }

  /** Returns how many shards are added, or which one is split. */
  public int number() {
    return number;
  }

  @Override
  public String title() {
    return "ALTER DATABASE";
  }

  @Override
  protected List<@Nullable SqlNode> children() {
    return List.of();
  }

  @Override
  protected SyntaxNode withChildren(SqlParserPos position, Children children) {
    return new AlterShards(position, action, number);
  }

  @Override
  protected List<Object> attributes() {
    return List.of(action, number);
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title() + " " + action.words);
    if (action != Action.REBALANCE) {
      writer.literal(Integer.toString(number));
    }
  }
}
