package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.VerbatimStatement;
import java.util.List;
import org.apache.calcite.sql.parser.SqlParserPos;

/** A statement of PostgreSQL that asks for what is so already, such as {@code CREATE LANGUAGE}. */
public final class NoEffect extends VerbatimStatement {
  /** Why there is nothing to do. */
  public final String reason;

  /** The parts of objects that it names. */
  public final List<Mention> mentions;

  /** A part of an object that the statement names. */
  public record Mention(Kind kind, List<String> owner, String name) {
    /** A key of an index is named by its number. */
    public enum Kind {
      COLUMN,
      INDEX_EXPRESSION,
      DOMAIN_CONSTRAINT
    }
  }

  /**
   * Creates the node.
   *
   * @param title the statement's first words
   * @param text all of it, as written
   * @param reason why there is nothing to do, as a part of a sentence
   */
  public NoEffect(
      SqlParserPos position, String title, String text, String reason, List<Mention> mentions) {
    super(position, title, text);
    this.mentions = List.copyOf(mentions);
    this.reason = reason;
  }
}
