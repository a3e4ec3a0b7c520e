package io.phenixdb.parser.ddl;

import static io.phenixdb.parser.tree.Texts.clause;
import static io.phenixdb.parser.tree.Texts.listClause;
import static io.phenixdb.parser.tree.Texts.wordsIf;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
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
  private final @Nullable SqlIdentifier name;
  private final SqlIdentifier table;
  private final boolean ifNotExists;
  private final SqlNodeList columns;
  private final @Nullable SqlNodeList options;
  private final @Nullable SqlNode where;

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
    super(position);
    this.name = name;
    this.table = table;
    this.ifNotExists = ifNotExists;
    this.columns = columns;
    this.options = options;
    this.where = where;
  }

  /** Returns the name, or null where the database makes one. */
  public @Nullable SqlIdentifier name() {
    return name;
  }

  /** Returns the table. */
  public SqlIdentifier table() {
    return table;
  }

  /** Returns whether an index of that name is no error. */
  public boolean ifNotExists() {
    return ifNotExists;
  }

  /** Returns the names of the columns. */
  public SqlNodeList columns() {
    return columns;
  }

  /** Returns the options, or null. */
  public @Nullable SqlNodeList options() {
    return options;
  }

  /** Returns the predicate of a partial index, or null. */
  public @Nullable SqlNode where() {
    return where;
  }

  @Override
  public String title() {
    return "CREATE FULLTEXT INDEX";
  }

  @Override
  protected SqlKind operatorKind() {
    return SqlKind.CREATE_INDEX;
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
