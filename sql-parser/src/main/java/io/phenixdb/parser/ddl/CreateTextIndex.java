package io.phenixdb.parser.ddl;

import static io.phenixdb.parser.tree.Texts.clause;
import static io.phenixdb.parser.tree.Texts.listClause;
import static io.phenixdb.parser.tree.Texts.wordsIf;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code CREATE FULLTEXT INDEX [IF NOT EXISTS] [name] ON table (column, ...) [WITH (language =
 * 'english')] [WHERE condition]}.
 */
public final class CreateTextIndex extends Statement {
  /** The name, or null where the database makes one. */
  public final @Nullable SqlIdentifier name;

  /** The table. */
  public final SqlIdentifier table;

  /** Whether an index of that name is no error. */
  public final boolean ifNotExists;

  /** The names of the columns. */
  public final SqlNodeList columns;

  /** The options, or null. */
  public final @Nullable SqlNodeList options;

  /** The predicate of a partial index, or null. */
  public final @Nullable SqlNode where;

  /**
   * Creates a statement.
   *
   * @param name the simple name, or null where the database makes one
   * @param columns simple names of the columns whose texts are searched as one
   * @param options {@link io.phenixdb.parser.tree.OptionEntry}s, or null
   * @param where the predicate of a partial index, or null
   */
  public CreateTextIndex(
      SqlParserPos position,
      @Nullable SqlIdentifier name,
      SqlIdentifier table,
      boolean ifNotExists,
      SqlNodeList columns,
      @Nullable SqlNodeList options,
      @Nullable SqlNode where) {
    super(position, "CREATE FULLTEXT INDEX");
    this.name = name;
    this.table = table;
    this.ifNotExists = ifNotExists;
    this.columns = columns;
    this.options = options;
    this.where = where;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    wordsIf(ifNotExists, writer, "IF NOT EXISTS");
    clause(writer, "", name);
    clause(writer, "ON", table);
    Texts.parenthesized(writer, columns);
    listClause(writer, "WITH", options);
    clause(writer, "WHERE", where);
  }
}
