package io.phenixdb.parser.foreign;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** CREATE, ALTER or DROP of {@code USER MAPPING FOR role SERVER server [OPTIONS (...)]}. */
public final class UserMappingStatement extends Statement {
  /** The first word of the statement. */
  public enum Verb {
    CREATE,
    ALTER,
    DROP
  }

  private final Verb verb;
  private final boolean conditional;
  private final @Nullable SqlIdentifier role;
  private final SqlIdentifier server;
  private final List<OptionChange> options;

  /** Creates the node. */
  public UserMappingStatement(
      SqlParserPos position,
      Verb verb,
      boolean conditional,
      @Nullable SqlIdentifier role,
      SqlIdentifier server,
      List<OptionChange> options) {
    super(position);
    this.verb = verb;
    this.conditional = conditional;
    this.role = role;
    this.server = server;
    this.options = List.copyOf(options);
  }

  /** Returns what the statement does. */
  public Verb verb() {
    return verb;
  }

  /** Returns whether it has IF EXISTS or IF NOT EXISTS. */
  public boolean conditional() {
    return conditional;
  }

  /** Returns the role or PUBLIC; null for CURRENT_USER. */
  public @Nullable SqlIdentifier role() {
    return role;
  }

  /** Returns the name of the server. */
  public SqlIdentifier server() {
    return server;
  }

  /** Returns the entries of OPTIONS. */
  public List<OptionChange> options() {
    return options;
  }

  @Override
  public String title() {
    return verb + " USER MAPPING";
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(conditional, writer, verb == Verb.CREATE ? "IF NOT EXISTS" : "IF EXISTS");
    Texts.wordsIf(role == null, writer, "FOR CURRENT_USER");
    Texts.clause(writer, "FOR", role);
    Texts.clause(writer, "SERVER", server);
    OptionChange.write(writer, options);
  }
}
