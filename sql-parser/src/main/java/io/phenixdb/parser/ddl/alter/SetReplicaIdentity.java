package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code REPLICA IDENTITY {DEFAULT | FULL | NOTHING | USING INDEX name}}. */
public final class SetReplicaIdentity extends SyntaxNode {
  /** DEFAULT, FULL, NOTHING or INDEX. */
  public final String identity;

  /** The simple name of the index, or null. */
  public final @Nullable SqlIdentifier index;

  /** Creates the node. */
  public SetReplicaIdentity(SqlParserPos position, String identity, @Nullable SqlIdentifier index) {
    super(position, "REPLICA IDENTITY");
    this.identity = identity;
    this.index = index;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    if (index == null) {
      writer.keyword(identity);
    } else {
      Texts.clause(writer, "USING INDEX", index);
    }
  }
}
