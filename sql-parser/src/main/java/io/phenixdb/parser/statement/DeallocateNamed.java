package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code DEALLOCATE [PREPARE] {name | ALL}}: forgets statements of {@link PrepareNamed}. */
public final class DeallocateNamed extends Statement {

  /** The simple name, or null for all. */
  public final @Nullable SqlIdentifier name;

  /** Creates the node; null for all. */
  public DeallocateNamed(SqlParserPos position, @Nullable SqlIdentifier name) {
    super(position, "DEALLOCATE");
    this.name = name;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(name == null ? "DEALLOCATE ALL" : "DEALLOCATE");
    Texts.clause(writer, "", name);
  }
}
