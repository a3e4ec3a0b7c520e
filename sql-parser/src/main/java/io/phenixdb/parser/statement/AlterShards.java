package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code ALTER DATABASE {ADD SHARDS [IF NOT EXISTS] count | SPLIT SHARD number | MERGE SHARDS
 * number, number | REBALANCE SHARDS}}.
 */
public final class AlterShards extends Statement {
  /** What is done, with its words. */
  public enum Action {
    ADD("ADD SHARDS"),
    ADD_IF_NONE("ADD SHARDS IF NOT EXISTS"),
    SPLIT("SPLIT SHARD"),
    MERGE("MERGE SHARDS"),
    REBALANCE("REBALANCE SHARDS");

    private final String words;

    Action(String words) {
      this.words = words;
    }
  }

  /** What is done. */
  public final Action action;

  /** How many shards are added, or which are split or merged. */
  public final List<Integer> numbers;

  /** Creates the node. */
  public AlterShards(SqlParserPos position, Action action, List<Integer> numbers) {
    super(position, "ALTER DATABASE");
    this.action = action;
    this.numbers = List.copyOf(numbers);
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title() + " " + action.words);
    if (!numbers.isEmpty()) {
      writer.literal(numbers.stream().map(String::valueOf).collect(Collectors.joining(", ")));
    }
  }
}
