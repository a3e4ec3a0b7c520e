package io.phenixdb.parser.dml;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** One {@code WHEN [NOT] MATCHED [AND condition] THEN action} of MERGE. */
public final class MergeAction extends SyntaxNode {

  /** Which rows an action is for. */
  public enum Match {
    /** Rows of the source that match a row of the target. */
    MATCHED("WHEN MATCHED"),
    /** Rows of the source without a match. */
    NOT_MATCHED("WHEN NOT MATCHED"),
    /** Rows of the target without a match. */
    NOT_MATCHED_BY_SOURCE("WHEN NOT MATCHED BY SOURCE");

    private final String words;

    Match(String words) {
      this.words = words;
    }
  }

  /** What an action does. */
  public enum Kind {
    /** Changes the target's row. */
    UPDATE("UPDATE SET"),
    /** Removes the target's row. */
    DELETE("DELETE"),
    /** Adds a row to the target. */
    INSERT("INSERT"),
    /** Adds what is left of a row that changed for a portion of its time, and is not counted. */
    REMAINDER("INSERT"),
    /** Leaves all as it is. */
    NOTHING("DO NOTHING");

    private final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  /** For which rows it is. */
  public final Match match;

  /** The condition besides the match, or null. */
  public final @Nullable SqlNode condition;

  /** What is done. */
  public final Kind kind;

  /** Returns {@link Assignment}s of UPDATE, else none. */
  public final SqlNodeList assignments;

  /** The columns of INSERT as simple names, or null for all. */
  public final @Nullable SqlNodeList columns;

  /** The values of INSERT, else none. */
  public final SqlNodeList values;

  private final InsertStatement.Overriding overriding;

  /** Creates the node. */
  public MergeAction(
      SqlParserPos position,
      Match match,
      @Nullable SqlNode condition,
      Kind kind,
      SqlNodeList assignments,
      @Nullable SqlNodeList columns,
      SqlNodeList values) {
    this(
        position,
        match,
        condition,
        kind,
        assignments,
        columns,
        values,
        InsertStatement.Overriding.NONE);
  }

  private MergeAction(
      SqlParserPos position,
      Match match,
      @Nullable SqlNode condition,
      Kind kind,
      SqlNodeList assignments,
      @Nullable SqlNodeList columns,
      SqlNodeList values,
      InsertStatement.Overriding overriding) {
    super(position, "WHEN");
    this.overriding = overriding;
    this.match = match;
    this.condition = condition;
    this.kind = kind;
    this.assignments = assignments;
    this.columns = columns;
    this.values = values;
  }

  /** Returns what an INSERT does with its values for identity columns. */
  public InsertStatement.Overriding overriding() {
    return overriding;
  }

  /** Returns a copy with an OVERRIDING clause. */
  public MergeAction with(InsertStatement.Overriding clause) {
    return new MergeAction(
        getParserPosition(), match, condition, kind, assignments, columns, values, clause);
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(match.words);
    Texts.clause(writer, "AND", condition);
    writer.keyword("THEN");
    writer.keyword(kind.words);
    if (kind == Kind.UPDATE) {
      Texts.commaList(writer, assignments);
    } else if (kind == Kind.INSERT) {
      Texts.listClause(writer, "", columns);
      if (overriding != InsertStatement.Overriding.NONE) {
        writer.keyword("OVERRIDING " + overriding.name().replace('_', ' '));
      }
      Texts.listClause(writer, "VALUES", values);
    }
  }
}
