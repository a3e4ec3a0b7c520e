package io.phenixdb.parser.time;

import io.phenixdb.parser.tree.NodePart;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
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

  /** What happens. */
  public final Action action;

  /** The name of the partitioned table. */
  public final SqlIdentifier table;

  /** The name of the partition. */
  public final SqlIdentifier name;

  /** Which rows are the partition's; null for DETACH. */
  public final @Nullable PartitionBound bound;

  /** The further clauses of CREATE TABLE. */
  public final Creation creation;

  /**
   * The further clauses of CREATE TABLE.
   *
   * @param constraints {@link TableConstraint}s, and the names of the columns that are NOT NULL
   * @param partitioning what the partition's own partitions go by, or null
   */
  public record Creation(
      boolean temporary, SqlNodeList constraints, @Nullable PartitionClause partitioning)
      implements NodePart {
    /** None of them. */
    public static final Creation NONE = new Creation(false, SqlNodeList.EMPTY, null);
  }

  /** Creates a statement; DETACH alone has no bound. */
  public PartitionStatement(
      SqlParserPos position,
      Action action,
      SqlIdentifier table,
      SqlIdentifier name,
      @Nullable PartitionBound bound,
      Creation creation) {
    super(
        position,
        action == Action.CREATE || action == Action.CREATE_IF_ABSENT
            ? "CREATE TABLE"
            : "ALTER TABLE");
    this.creation = creation;
    this.action = action;
    this.table = table;
    this.name = name;
    this.bound = bound;
  }

  private boolean creates() {
    return action == Action.CREATE || action == Action.CREATE_IF_ABSENT;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(creation.temporary() ? "CREATE TEMPORARY TABLE" : title());
    Texts.wordsIf(action == Action.CREATE_IF_ABSENT, writer, "IF NOT EXISTS");
    Texts.write(writer, creates() ? name : table);
    Texts.clause(
        writer, creates() ? "PARTITION OF" : action + " PARTITION", creates() ? table : name);
    if (!creation.constraints().isEmpty()) {
      SqlWriter.Frame frame = writer.startList("(", ")");
      for (SqlNode constraint : creation.constraints()) {
        writer.sep(",");
        Texts.write(writer, constraint);
        Texts.wordsIf(constraint instanceof SqlIdentifier, writer, "NOT NULL");
      }
      writer.endList(frame);
    }
    Texts.clause(writer, "", bound);
    Texts.clause(writer, "", creation.partitioning());
  }
}
