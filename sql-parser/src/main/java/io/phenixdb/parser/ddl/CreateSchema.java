package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code CREATE SCHEMA [IF NOT EXISTS] [name] [AUTHORIZATION role] [CREATE ...]...}. */
public final class CreateSchema extends Statement {

  private final @Nullable SqlIdentifier name;

  /** The role of AUTHORIZATION, or null. */
  public final @Nullable SqlIdentifier owner;

  /** Whether an existing schema is no error. */
  public final boolean ifNotExists;

  /** The statements that create the first objects of the schema. */
  public final SqlNodeList elements;

  /** Creates the node. */
  public CreateSchema(
      SqlParserPos position,
      @Nullable SqlIdentifier name,
      @Nullable SqlIdentifier owner,
      boolean ifNotExists,
      SqlNodeList elements) {
    super(position, "CREATE SCHEMA");
    this.elements = elements;
    this.name = name;
    this.owner = owner;
    this.ifNotExists = ifNotExists;
  }

  /** Returns the simple name, which is the owner's unless one is written. */
  public SqlIdentifier name() {
    return name != null ? name : Objects.requireNonNull(owner);
  }

  /** Returns the statement with the user's name, if the schema is named after CURRENT_USER. */
  public CreateSchema forUser(String user) {
    return name == null && name().getSimple().equals("current_user")
        ? new CreateSchema(
            getParserPosition(),
            new SqlIdentifier(user, name().getParserPosition()),
            owner,
            ifNotExists,
            elements)
        : this;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifNotExists, writer, "IF NOT EXISTS");
    Texts.clause(writer, "", name);
    Texts.clause(writer, "AUTHORIZATION", owner);
    elements.forEach(element -> Texts.write(writer, element));
  }
}
