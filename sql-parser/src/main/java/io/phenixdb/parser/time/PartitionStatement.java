package io.phenixdb.parser.time;

import io.phenixdb.parser.tree.Children;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.Arrays;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code CREATE TABLE name PARTITION OF table bound}, {@code ALTER TABLE table ATTACH PARTITION
 * name bound} or {@code ALTER TABLE table DETACH PARTITION name}.
 */
public final class PartitionStatement extends Statement {
  /** What happens to the partition. */
  public enum Action {
    CREATE,
    CREATE_IF_ABSENT,
    ATTACH,
    DETACH
  }

  private final Action action;
  private final SqlIdentifier table;
  private final SqlIdentifier name;
  private final @Nullable PartitionBound bound;

  /** Creates a statement; DETACH alone has no bound. */
  public PartitionStatement(
      SqlParserPos position,
      Action action,
      SqlIdentifier table,
      SqlIdentifier name,
      @Nullable PartitionBound bound) {
    super(position);
    this.action = action;
    this.table = table;
    this.name = name;
    this.bound = bound;
  }

  /** Returns what happens. */
  public Action action() {
    return action;
  }

  /** Returns the name of the partitioned table. */
  public SqlIdentifier table() {
    return table;
  }

  /** Returns the name of the partition. */
  public SqlIdentifier name() {
    return name;
  }

  /** Returns which rows are the partition's; null for DETACH. */
  public @Nullable PartitionBound bound() {
    return bound;
  }

  private boolean creates() {
    return action == Action.CREATE || action == Action.CREATE_IF_ABSENT;
  }

  @Override
  public String title() {
    return creates() ? "CREATE TABLE" : "ALTER TABLE";
  }

  @Override
  protected List<@Nullable SqlNode> children() {
    return Arrays.asList(table, name, bound);
  }

  @Override
  protected SyntaxNode withChildren(SqlParserPos position, Children children) {
    return new PartitionStatement(
        position,
        action,
        children.name(0),
        children.name(1),
        children.find(2, PartitionBound.class));
  }

  @Override
  protected List<Object> attributes() {
    return List.of(action);
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(action == Action.CREATE_IF_ABSENT, writer, "IF NOT EXISTS");
    Texts.write(writer, creates() ? name : table);
    Texts.clause(
        writer, creates() ? "PARTITION OF" : action + " PARTITION", creates() ? table : name);
    Texts.clause(writer, "", bound);
  }
}
