package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code RESTORE DATABASE FROM uri [TO directory] [UNTIL timestamp] [WITH (options)]}. */
public final class RestoreDatabase extends Statement {

  /** A string literal. */
  public final SqlNode uri;

  /** A string literal, or null for the database that is open. */
  public final @Nullable SqlNode directory;

  /** A timestamp, or null for the end of the backup. */
  public final @Nullable SqlNode until;

  /** Returns {@link io.phenixdb.parser.tree.OptionEntry}s, perhaps none. */
  public final SqlNodeList options;

  /** Creates the node. */
  public RestoreDatabase(
      SqlParserPos position,
      SqlNode uri,
      @Nullable SqlNode directory,
      @Nullable SqlNode until,
      SqlNodeList options) {
    super(position, "RESTORE DATABASE");
    this.uri = uri;
    this.directory = directory;
    this.until = until;
    this.options = options;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, "RESTORE DATABASE FROM", uri);
    Texts.clause(writer, "TO", directory);
    Texts.clause(writer, "UNTIL", until);
    Texts.listClause(writer, "WITH", options.isEmpty() ? null : options);
  }
}
