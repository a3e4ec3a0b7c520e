package io.phenixdb.parser.ddl;

import static io.phenixdb.parser.tree.Texts.listClause;
import static io.phenixdb.parser.tree.Texts.wordsIf;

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
 * {@code CREATE [OR REPLACE] [TEMPORARY] VIEW [IF NOT EXISTS] name [(columns)] [WITH (options)] AS
 * query [WITH [LOCAL | CASCADED] CHECK OPTION]}.
 */
public final class CreateView extends Statement {

  /** Which rows may be written through the view. */
  public enum CheckOption {
    /** Any. */
    NONE,
    /** Those that the view shows. */
    LOCAL,
    /** Those that the view and the views below it show. */
    CASCADED
  }

  /**
   * The clauses.
   *
   * @param columns simple names, or null where the query names them
   * @param options of WITH, each an {@link io.phenixdb.parser.tree.OptionEntry}
   */
  public record Clauses(
      SqlIdentifier name,
      boolean orReplace,
      boolean temporary,
      boolean ifNotExists,
      @Nullable SqlNodeList columns,
      SqlNodeList options,
      SqlNode query,
      CheckOption check)
      implements NodePart {}

  /** The clauses. */
  public final Clauses clauses;

  /** Creates a statement. */
  public CreateView(SqlParserPos position, Clauses clauses) {
    super(position, "CREATE VIEW");
    this.clauses = clauses;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(clauses.orReplace() ? "CREATE OR REPLACE" : "CREATE");
    wordsIf(clauses.temporary(), writer, "TEMPORARY");
    writer.keyword("VIEW");
    wordsIf(clauses.ifNotExists(), writer, "IF NOT EXISTS");
    Texts.write(writer, clauses.name());
    listClause(writer, "", clauses.columns());
    if (!clauses.options().isEmpty()) {
      listClause(writer, "WITH", clauses.options());
    }
    Texts.queryClause(writer, clauses.query());
    wordsIf(
        clauses.check() != CheckOption.NONE, writer, "WITH " + clauses.check() + " CHECK OPTION");
  }
}
