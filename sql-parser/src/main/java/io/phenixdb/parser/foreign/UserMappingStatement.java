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

  /** What the statement does. */
  public final Verb verb;

  /** Whether it has IF EXISTS or IF NOT EXISTS. */
  public final boolean conditional;

  /** The role or PUBLIC; null for CURRENT_USER. */
  public final @Nullable SqlIdentifier role;

  /** The name of the server. */
  public final SqlIdentifier server;

  /** The entries of OPTIONS. */
  public final List<OptionChange> options;

  /** Creates the node. */
  public UserMappingStatement(
      SqlParserPos position,
      Verb verb,
      boolean conditional,
      @Nullable SqlIdentifier role,
      SqlIdentifier server,
      List<OptionChange> options) {
    super(position, verb + " USER MAPPING");
    this.verb = verb;
    this.conditional = conditional;
    this.role = role;
    this.server = server;
    this.options = List.copyOf(options);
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
