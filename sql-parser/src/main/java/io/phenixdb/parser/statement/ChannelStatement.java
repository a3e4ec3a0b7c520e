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
  private final Kind kind;
  private final @Nullable SqlIdentifier channel;
  private final @Nullable SqlNode payload;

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
    super(position);
    this.kind = kind;
    this.channel = channel;
    this.payload = payload;
  }

  /** Returns what is done. */
  public Kind kind() {
    return kind;
  }

  /** Returns the channel, or null for all of them. */
  public @Nullable SqlIdentifier channel() {
    return channel;
  }

  /** Returns the text that is sent, or null. */
  public @Nullable SqlNode payload() {
    return payload;
  }

  @Override
  public String title() {
    return kind.name();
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
