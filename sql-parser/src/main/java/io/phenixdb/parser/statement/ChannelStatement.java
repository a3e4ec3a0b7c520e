package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code LISTEN channel}, {@code UNLISTEN {channel | *}}, {@code NOTIFY channel [, 'payload']}. */
public final class ChannelStatement extends Statement {
  /** What is done. */
  public final Kind kind;

  /** The channel, or null for all of them. */
  public final @Nullable SqlIdentifier channel;

  /** The text that is sent, or null. */
  public final @Nullable SqlNode payload;

  /** What is done. */
  public enum Kind {
    /** The session hears of a channel from now on. */
    LISTEN,
    /** It does no more. */
    UNLISTEN,
    /** All who listen hear of something. */
    NOTIFY
  }

  /**
   * Creates the node.
   *
   * @param channel null for all of them
   * @param payload a character literal, or null
   */
  public ChannelStatement(
      SqlParserPos position,
      Kind kind,
      @Nullable SqlIdentifier channel,
      @Nullable SqlNode payload) {
    super(position, kind.name());
    this.kind = kind;
    this.channel = channel;
    this.payload = payload;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    if (channel == null) {
      writer.literal("*");
    } else {
      Texts.write(writer, channel);
    }
    if (payload != null) {
      writer.literal(",");
      Texts.write(writer, payload);
    }
  }
}
