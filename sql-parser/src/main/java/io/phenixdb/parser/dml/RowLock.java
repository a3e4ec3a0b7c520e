package io.phenixdb.parser.dml;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.validate.SqlValidatorUtil;
import org.jspecify.annotations.Nullable;

/**
 * {@code SELECT ... [ORDER BY ...] [LIMIT n] FOR {UPDATE | SHARE} [OF table, ...] [NOWAIT | SKIP
 * LOCKED]}: a query whose rows are locked in the tables that they come from.
 */
public final class RowLock extends SyntaxNode {

  /** What happens at a row that another transaction has locked. */
  public enum Wait {
    /** The statement waits for it. */
    WAIT,
    /** An error. */
    NOWAIT,
    /** The row is left out. */
    SKIP_LOCKED
  }

  /** What others may still do with the row. */
  public enum Strength {
    /** Nothing but read it. */
    UPDATE,
    /** Share its key. */
    NO_KEY_UPDATE,
    /** Share it. */
    SHARE,
    /** Share it, or update columns outside its keys. */
    KEY_SHARE
  }

  /** How rows are locked. */
  public record Mode(Strength strength, Wait waiting) {
    String title() {
      return "FOR " + strength.name().replace('_', ' ');
    }

    void write(SqlWriter writer, List<String> aliases) {
      writer.keyword(title());
      if (!aliases.isEmpty()) {
        writer.keyword("OF");
        writer.literal(aliases.stream().map(Identifiers::text).collect(Collectors.joining(", ")));
      }
      switch (waiting) {
        case WAIT -> {}
        case NOWAIT -> writer.keyword("NOWAIT");
        case SKIP_LOCKED -> writer.keyword("SKIP LOCKED");
      }
    }
  }

  private final SqlNode query;
  private final Mode mode;

  private final List<String> aliases;

  private RowLock(SqlParserPos position, SqlNode query, Mode mode, List<String> aliases) {
    super(position);
    this.query = query;
    this.mode = mode;
    this.aliases = aliases;
  }

  /**
   * Creates the node. A query without FROM has nothing to lock, and stays as it is.
   *
   * @param names what OF names, or empty
   * @param position of the FOR clause
   * @throws ParseError 0A000 when a row of the result stands for several rows
   */
  public static SqlNode of(
      SqlNode query, Mode mode, List<SqlIdentifier> names, SqlParserPos position) {
    SqlNode body = query instanceof SqlOrderBy ordered ? ordered.query : query;
    if (!(body instanceof SqlSelect select)
        || select.isDistinct()
        || select.getGroup() != null
        || select.getHaving() != null
        || select.getQualify() != null
        || !select.getWindowList().isEmpty()
        || (query instanceof SqlOrderBy ordered && ordered.fetch instanceof SyntaxNode)) {
      throw ParseError.unsupported(
          position,
          mode.title() + " is not allowed with DISTINCT, GROUP BY and set operations",
          "select the keys first, or leave it out: a transaction that writes a row changed"
              + " since its snapshot fails with 40001");
    }
    List<String> items = items(select.getFrom()).map(SqlValidatorUtil::alias).toList();
    for (SqlIdentifier name : names) {
      if (!items.contains(name.names.getLast())) {
        throw ParseError.syntax(
            name.getParserPosition(), name + " is not in FROM", "name the table or its alias");
      }
    }
    return items.isEmpty()
        ? query
        : new RowLock(
            query.getParserPosition().plus(position),
            query,
            mode,
            items.size() == 1
                ? List.of()
                : names.stream().map(name -> name.names.getLast()).toList());
  }

  private static Stream<SqlNode> items(@Nullable SqlNode from) {
    return from instanceof SqlJoin join
        ? Stream.concat(items(join.getLeft()), items(join.getRight()))
        : Stream.ofNullable(from);
  }

  /**
   * Returns a query whose limit was written behind its lock as if it stood before.
   *
   * @param query as it was before the lock
   * @param limited the same with what stood behind it
   */
  public static SqlNode limited(SqlNode query, SqlNode limited) {
    if (!(query instanceof SqlOrderBy before) || !(limited instanceof SqlOrderBy behind)) {
      return limited;
    }
    if (before.fetch != null || before.offset != null) {
      throw ParseError.syntax(
          limited.getParserPosition(), "the query has two limits", "leave one of them out");
    }
    return new SqlOrderBy(
        query.getParserPosition(), before.query, before.orderList, behind.offset, behind.fetch);
  }

  /** Returns whether an item of FROM is a name, perhaps with an alias. */
  public static boolean isTable(@Nullable SqlNode from) {
    return from instanceof SqlIdentifier
        || (from instanceof SqlCall call
            && call.getKind() == SqlKind.AS
            && call.operandCount() == 2
            && call.operand(0) instanceof SqlIdentifier);
  }

  /** Returns the select list and condition. */
  public SqlSelect select() {
    return (SqlSelect) (query instanceof SqlOrderBy ordered ? ordered.query : query);
  }

  /** Returns whether the rows of an item of FROM are locked. */
  public boolean locks(SqlNode item) {
    return aliases.isEmpty()
        || (SqlValidatorUtil.alias(item) instanceof String alias && aliases.contains(alias));
  }

  /** Returns the order in which rows are locked, or an empty list. */
  public SqlNodeList order() {
    return query instanceof SqlOrderBy ordered ? ordered.orderList : SqlNodeList.EMPTY;
  }

  /** Returns how many rows are locked at most, a literal or parameter, or null. */
  public @Nullable SqlNode fetch() {
    return query instanceof SqlOrderBy ordered ? ordered.fetch : null;
  }

  /** Returns how many rows are left out first, a literal or parameter, or null. */
  public @Nullable SqlNode offset() {
    return query instanceof SqlOrderBy ordered ? ordered.offset : null;
  }

  /** Returns what happens at a row that another transaction has locked. */
  public Wait waiting() {
    return mode.waiting;
  }

  /** Returns what others may still do with the rows. */
  public Strength strength() {
    return mode.strength;
  }

  @Override
  public String title() {
    return mode.title();
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.write(writer, query);
    mode.write(writer, aliases);
  }
}
