package io.phenixdb.parser.time;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code FOR VALUES FROM (...) TO (...)}, {@code FOR VALUES IN (...)}, {@code FOR VALUES WITH
 * (MODULUS m, REMAINDER r)} or {@code DEFAULT}.
 */
public final class PartitionBound extends SyntaxNode {
  /** What follows FROM or IN; null for other bounds. */
  public final @Nullable SqlNodeList values;

  /** What follows TO; null where it is no range. */
  public final @Nullable SqlNodeList to;

  /** What follows WITH; null for other bounds. */
  public final @Nullable Remainder remainder;

  /** The bound of a hash partition. */
  public record Remainder(int modulus, int value) {}

  /** Creates the node. */
  public PartitionBound(
      SqlParserPos position, @Nullable SqlNodeList values, @Nullable SqlNodeList to) {
    this(position, values, to, null);
  }

  /** Creates the bound of a hash partition. */
  public PartitionBound(SqlParserPos position, Remainder remainder) {
    this(position, null, null, remainder);
  }

  private PartitionBound(
      SqlParserPos position,
      @Nullable SqlNodeList values,
      @Nullable SqlNodeList to,
      @Nullable Remainder remainder) {
    super(position, "FOR VALUES");
    this.values = values;
    this.to = to;
    this.remainder = remainder;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.wordsIf(
        values == null,
        writer,
        remainder == null
            ? "DEFAULT"
            : "FOR VALUES WITH (MODULUS %s, REMAINDER %s)"
                .formatted(remainder.modulus(), remainder.value()));
    Texts.listClause(writer, to == null ? "FOR VALUES IN" : "FOR VALUES FROM", values);
    Texts.listClause(writer, "TO", to);
  }
}
