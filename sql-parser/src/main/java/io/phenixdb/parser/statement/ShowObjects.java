package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code SHOW ALL}, {@code SHOW TABLES}, {@code SHOW SCHEMAS} ...: a listing. */
public final class ShowObjects extends Statement {

  /** What is listed. */
  public final Listing listing;

  /** The schema, for COLUMNS and INDEXES the table, or null. */
  public final @Nullable SqlIdentifier scope;

  /** The LIKE pattern of the names, or null. */
  public final @Nullable SqlNode pattern;

  /** Creates the node. */
  public ShowObjects(
      SqlParserPos position,
      Listing listing,
      @Nullable SqlIdentifier scope,
      @Nullable SqlNode pattern) {
    super(position, "SHOW " + listing.words());
    this.listing = listing;
    this.scope = scope;
    this.pattern = pattern;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.clause(writer, "FROM", scope);
    Texts.clause(writer, "LIKE", pattern);
  }
}
