package io.phenixdb.parser.ddl;

import io.phenixdb.parser.error.ParseError;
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
 * {@code CREATE MATERIALIZED VIEW [IF NOT EXISTS] name [(a, b)] [REFRESH ...] AS query [WITH NO
 * DATA]}.
 */
public final class CreateMaterializedView extends Statement {

  /**
   * The clauses.
   *
   * @param columns simple names, or null where the query names the columns
   * @param refresh how a continuous aggregate follows its sources; null for other views
   * @param withData whether the view is filled at once
   * @param prebuilt whether a table of the name becomes the view, with the rows that it has
   */
  public record Clauses(
      SqlIdentifier name,
      boolean ifNotExists,
      @Nullable SqlNodeList columns,
      @Nullable ContinuousRefresh refresh,
      SqlNode query,
      boolean withData,
      boolean prebuilt)
      implements NodePart {}

  /** The clauses. */
  public final Clauses clauses;

  /** Creates a statement. */
  public CreateMaterializedView(SqlParserPos position, Clauses clauses) {
    super(position, "CREATE MATERIALIZED VIEW");
    this.clauses = clauses;
  }

  /** Refuses another word than PREBUILT between ON and TABLE. */
  public static void requirePrebuilt(SqlIdentifier word) {
    if (!word.getSimple().equalsIgnoreCase("PREBUILT")) {
      throw ParseError.syntax(
          word.getParserPosition(),
          "\"" + word.getSimple() + "\" is not expected here",
          "write ON PREBUILT TABLE");
    }
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(clauses.ifNotExists(), writer, "IF NOT EXISTS");
    Texts.write(writer, clauses.name());
    Texts.listClause(writer, "", clauses.columns());
    Texts.wordsIf(clauses.prebuilt(), writer, "ON PREBUILT TABLE");
    Texts.clause(writer, "", clauses.refresh());
    Texts.queryClause(writer, clauses.query());
    Texts.wordsIf(!clauses.withData(), writer, "WITH NO DATA");
  }
}
