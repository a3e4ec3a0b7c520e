package io.phenixdb.parser.access;

import io.phenixdb.parser.tree.NodePart;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code CREATE TOKEN [name] [FOR ROLE role] [ON table, ...] [ALLOW action, ...] [SET setting =
 * value, ...] [RATE number] [EXPIRES IN interval]}.
 */
public final class CreateToken extends Statement {
  /** What the statement says. */
  public final Clauses clauses;

  /**
   * What the statement says; an absent clause is null or empty.
   *
   * @param settings the names of settings
   * @param values one for each of the settings
   */
  public record Clauses(
      @Nullable SqlIdentifier name,
      @Nullable SqlIdentifier role,
      SqlNodeList tables,
      SqlNodeList actions,
      SqlNodeList settings,
      SqlNodeList values,
      @Nullable SqlNode rate,
      @Nullable SqlNode lifetime)
      implements NodePart {}

  /** Creates the node. */
  public CreateToken(SqlParserPos position, Clauses clauses) {
    super(position, "CREATE TOKEN");
    this.clauses = clauses;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.clause(writer, "", clauses.name);
    Texts.clause(writer, "FOR ROLE", clauses.role);
    Texts.wordsIf(!clauses.tables.isEmpty(), writer, "ON");
    Texts.commaList(writer, clauses.tables);
    Texts.wordsIf(!clauses.actions.isEmpty(), writer, "ALLOW");
    Texts.commaList(writer, clauses.actions);
    for (int i = 0; i < clauses.settings.size(); i++) {
      Texts.clause(writer, i == 0 ? "SET" : ",", clauses.settings.get(i));
      Texts.clause(writer, "=", clauses.values.get(i));
    }
    Texts.clause(writer, "RATE", clauses.rate);
    Texts.clause(writer, "EXPIRES IN", clauses.lifetime);
  }
}
