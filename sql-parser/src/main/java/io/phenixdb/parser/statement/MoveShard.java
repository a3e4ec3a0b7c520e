package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code ALTER DATABASE MOVE SHARD number {FROM 'node' | LEADER} TO 'node'}. */
public final class MoveShard extends Statement {
  /** The number of the shard. */
  public final int shard;

  /** A string literal, or null if the leadership moves. */
  public final @Nullable SqlNode from;

  /** A string literal. */
  public final SqlNode to;

  /** Creates the node. */
  public MoveShard(SqlParserPos position, int shard, @Nullable SqlNode from, SqlNode to) {
    super(position, "ALTER DATABASE");
    this.shard = shard;
    this.from = from;
    this.to = to;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword("ALTER DATABASE MOVE SHARD");
    writer.literal(Integer.toString(shard));
    Texts.clause(writer, "FROM", from);
    Texts.clause(writer, from == null ? "LEADER TO" : "TO", to);
  }
}
