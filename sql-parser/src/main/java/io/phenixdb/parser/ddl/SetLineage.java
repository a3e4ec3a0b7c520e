package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code INHERIT parent}, {@code NO INHERIT parent}, {@code OF type} or {@code NOT OF}. CREATE
 * TABLE has its INHERITS and OF as such elements.
 */
public final class SetLineage extends SyntaxNode {
  /** What is done. */
  public enum Kind {
    INHERIT,
    NO_INHERIT,
    OF,
    NOT_OF
  }

  private final Kind kind;
  private final @Nullable SqlIdentifier name;

  /** Creates the node; NOT OF alone has no name. */
  public SetLineage(SqlParserPos position, Kind kind, @Nullable SqlIdentifier name) {
    super(position, kind.name().replace('_', ' '));
    this.kind = kind;
    this.name = name;
  }

  /** Returns what is done. */
  public Kind action() {
    return kind;
  }

  /** Returns the parent or the type; not for NOT OF. */
  public SqlIdentifier name() {
    return Objects.requireNonNull(name);
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.clause(writer, "", name);
  }
}
