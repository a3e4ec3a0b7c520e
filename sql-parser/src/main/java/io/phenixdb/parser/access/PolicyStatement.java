package io.phenixdb.parser.access;

import io.phenixdb.parser.tree.NodePart;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import java.util.Locale;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code CREATE POLICY name ON table [AS PERMISSIVE|RESTRICTIVE] [FOR command] [TO role, ...]
 * [USING (condition)] [WITH CHECK (condition)]}; {@code ALTER POLICY} with the last three, or with
 * {@code RENAME TO name}.
 */
public final class PolicyStatement extends Statement {
  /** What the statement says. */
  public final Clauses clauses;

  /**
   * What the statement says.
   *
   * @param create CREATE rather than ALTER
   * @param restrictive AS RESTRICTIVE
   * @param command in lower case: all, select, insert, update or delete
   * @param roles names, or null when they are not said
   */
  public record Clauses(
      boolean create,
      SqlIdentifier name,
      SqlIdentifier table,
      boolean restrictive,
      String command,
      @Nullable SqlNodeList roles,
      @Nullable SqlNode using,
      @Nullable SqlNode check,
      @Nullable SqlIdentifier newName)
      implements NodePart {}

  /** Creates the node. */
  public PolicyStatement(SqlParserPos position, Clauses clauses) {
    super(position, clauses.create ? "CREATE POLICY" : "ALTER POLICY");
    this.clauses = clauses;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.write(writer, clauses.name);
    Texts.clause(writer, "ON", clauses.table);
    Texts.wordsIf(clauses.restrictive, writer, "AS RESTRICTIVE");
    Texts.wordsIf(
        clauses.create && !clauses.command.equals("all"),
        writer,
        "FOR " + clauses.command.toUpperCase(Locale.ROOT));
    SqlNodeList roles = clauses.roles;
    if (roles != null) {
      writer.keyword("TO");
      Texts.commaList(writer, roles);
    }
    condition(writer, "USING", clauses.using);
    condition(writer, "WITH CHECK", clauses.check);
    Texts.clause(writer, "RENAME TO", clauses.newName);
  }

  private static void condition(SqlWriter writer, String words, @Nullable SqlNode condition) {
    if (condition != null) {
      writer.keyword(words);
      Texts.enclosed(writer, condition);
    }
  }
}
