package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code ALTER TYPE name action}: of an enumeration, or of any type for RENAME TO and SET SCHEMA.
 */
public final class AlterType extends Statement {

  /** What changes. */
  public enum Action {
    /** {@code ADD VALUE 'label'}, behind all others. */
    ADD("ADD VALUE", ""),
    /** {@code ADD VALUE 'label' BEFORE 'other'}. */
    ADD_BEFORE("ADD VALUE", "BEFORE"),
    /** {@code ADD VALUE 'label' AFTER 'other'}. */
    ADD_AFTER("ADD VALUE", "AFTER"),
    /** {@code RENAME VALUE 'label' TO 'other'}. */
    RENAME_LABEL("RENAME VALUE", "TO"),
    /** {@code RENAME TO name}. */
    RENAME("RENAME TO", ""),
    /** {@code SET SCHEMA name}. */
    SET_SCHEMA("SET SCHEMA", "");

    private final String words;
    private final String link;

    Action(String words, String link) {
      this.words = words;
      this.link = link;
    }
  }

  /** The name, perhaps with its schema. */
  public final SqlIdentifier name;

  /** What changes. */
  public final Action action;

  /** A label as a string, or the new name. */
  public final SqlNode subject;

  /** The second label, or null. */
  public final @Nullable SqlNode other;

  /** Whether a label that is there already is no error. */
  public final boolean ifNotExists;

  /**
   * Creates the node.
   *
   * @param subject a label, or the type's new name
   * @param other the second label where the action has one
   * @param ifNotExists whether a label that is there already is no error
   */
  public AlterType(
      SqlParserPos position,
      SqlIdentifier name,
      Action action,
      SqlNode subject,
      @Nullable SqlNode other,
      boolean ifNotExists) {
    super(position, "ALTER TYPE");
    this.name = name;
    this.action = action;
    this.subject = subject;
    this.other = other;
    this.ifNotExists = ifNotExists;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.write(writer, name);
    writer.keyword(action.words);
    Texts.wordsIf(ifNotExists, writer, "IF NOT EXISTS");
    Texts.write(writer, subject);
    Texts.clause(writer, action.link, other);
  }
}
