package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.ddl.SequenceOptions;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code ALTER [COLUMN] name} with {@code ADD GENERATED {ALWAYS | BY DEFAULT} AS IDENTITY
 * [(options)]}, {@code {SET GENERATED {ALWAYS | BY DEFAULT} | SET option | RESTART [[WITH] n]} ...}
 * or {@code DROP IDENTITY [IF EXISTS]}.
 */
public final class AlterIdentity extends SyntaxNode {
  /** The simple name. */
  public final SqlIdentifier column;

  /** What happens. */
  public final Action action;

  /** When the column takes a value of its sequence. */
  public final Generated generated;

  /** The options of the sequence that the text gives. */
  public final SequenceOptions options;

  /** What happens to the identity. */
  public enum Action {
    ADD,
    CHANGE,
    DROP,
    DROP_IF_EXISTS
  }

  /** When the column takes a value of its sequence. */
  public enum Generated {
    /** As before. */
    UNCHANGED,
    ALWAYS,
    BY_DEFAULT
  }

  /** Creates the node. */
  public AlterIdentity(
      SqlParserPos position,
      SqlIdentifier column,
      Action action,
      Generated generated,
      SequenceOptions options) {
    super(position, "ALTER COLUMN");
    this.column = column;
    this.action = action;
    this.generated = generated;
    this.options = options;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.write(writer, column);
    String when = "GENERATED " + generated.name().replace('_', ' ');
    switch (action) {
      case ADD -> {
        writer.keyword("ADD " + when + " AS IDENTITY");
        if (!options.isDefault()) {
          SqlWriter.Frame frame = writer.startList("(", ")");
          options.write(writer);
          writer.endList(frame);
        }
      }
      case CHANGE -> {
        Texts.wordsIf(generated != Generated.UNCHANGED, writer, "SET " + when);
        options.writeChanges(writer);
      }
      case DROP -> writer.keyword("DROP IDENTITY");
      case DROP_IF_EXISTS -> writer.keyword("DROP IDENTITY IF EXISTS");
    }
  }
}
