package io.phenixdb.parser.time;

import io.phenixdb.parser.tree.Children;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.Arrays;
import java.util.List;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code FOR VALUES FROM (...) TO (...)}, {@code FOR VALUES IN (...)}, {@code FOR VALUES WITH
 * (MODULUS m, REMAINDER r)} or {@code DEFAULT}.
 */
public final class PartitionBound extends SyntaxNode {
  private final @Nullable SqlNodeList values;
  private final @Nullable SqlNodeList to;
  private final @Nullable Remainder remainder;

  /** The bound of a hash partition. */
  public record Remainder(int modulus, int value) {}

  /** Creates the node. */
  public PartitionBound(
      SqlParserPos position, @Nullable SqlNodeList values, @Nullable SqlNodeList to) {
    super(position);
    this.values = values;
    this.to = to;
    this.remainder = null;
  }

  /** Creates the bound of a hash partition. */
  public PartitionBound(SqlParserPos position, Remainder remainder) {
    super(position);
    this.values = null;
    this.to = null;
    this.remainder = remainder;
  }

  /** Returns what follows WITH; null for other bounds. */
  public @Nullable Remainder remainder() {
    return remainder;
  }

  @Override
  protected List<Object> attributes() {
    return remainder == null ? List.of() : List.of(remainder);
  }

  /** Returns what follows FROM or IN; null for other bounds. */
  public @Nullable SqlNodeList values() {
    return values;
  }

  /** Returns what follows TO; null where it is no range. */
  public @Nullable SqlNodeList to() {
    return to;
  }

  @Override
  public String title() {
    return "FOR VALUES";
  }

  @Override
  protected List<@Nullable SqlNode> children() {
    return Arrays.asList(values, to);
  }

  @Override
  protected SyntaxNode withChildren(SqlParserPos position, Children children) {
    return remainder != null
        ? new PartitionBound(position, remainder)
        : new PartitionBound(position, children.findList(0), children.findList(1));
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
