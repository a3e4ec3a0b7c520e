package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code ALTER DATABASE {ADD NODE id AT address | DROP NODE id | REPLACE NODE id WITH id AT address
 * | DRAIN NODE id}}: changes which machines keep the database, or which one leads.
 */
public final class AlterNodes extends Statement {
  /** A string literal, or null. */
  public final @Nullable SqlNode dropped;

  /** A string literal, or null. */
  public final @Nullable SqlNode added;

  /** A string literal, or null without a node that is added. */
  public final @Nullable SqlNode address;

  /** A string literal, or null; with one there is nothing else. */
  public final @Nullable SqlNode drained;

  /** Creates the node; the address belongs to the node that is added. */
  public AlterNodes(
      SqlParserPos position,
      @Nullable SqlNode dropped,
      @Nullable SqlNode added,
      @Nullable SqlNode address,
      @Nullable SqlNode drained) {
    super(position, "ALTER DATABASE");
    this.dropped = dropped;
    this.added = added;
    this.address = address;
    this.drained = drained;
  }

  @Override
  protected void write(SqlWriter writer) {
    if (drained != null) {
      Texts.clause(writer, "ALTER DATABASE DRAIN NODE", drained);
    } else if (dropped == null) {
      Texts.clause(writer, "ALTER DATABASE ADD NODE", added);
    } else if (added == null) {
      Texts.clause(writer, "ALTER DATABASE DROP NODE", dropped);
    } else {
      Texts.clause(writer, "ALTER DATABASE REPLACE NODE", dropped);
      Texts.clause(writer, "WITH", added);
    }
    Texts.clause(writer, "AT", address);
  }
}
