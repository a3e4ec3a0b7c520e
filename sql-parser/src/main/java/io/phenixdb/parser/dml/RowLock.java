package io.phenixdb.parser.dml;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.parser.tree.SyntaxNode;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.validate.SqlValidatorUtil;
import org.jspecify.annotations.Nullable;

/**
 * {@code FOR {[NO KEY] UPDATE | [KEY] SHARE} [OF table, ...] [NOWAIT | SKIP LOCKED]}: a locking
 * clause. Calcite's SELECT has no operand for it, so it is kept among the hints.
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
    /** Returns the words of the clause, such as FOR UPDATE. */
    public String title() {
      return "FOR " + strength.name().replace('_', ' ');
    }

    /** Returns the mode for a table that two clauses lock. */
    public Mode and(Mode other) {
      return new Mode(
          strength.compareTo(other.strength) < 0 ? strength : other.strength,
          waiting == Wait.NOWAIT || other.waiting == Wait.WAIT ? waiting : other.waiting);
    }
  }

  /** How it locks. */
  public final Mode mode;

  /** The items of FROM that it locks; none stands for all. */
  public final List<String> aliases;

  private final boolean inherited;

  private RowLock(SqlParserPos position, Mode mode, List<String> aliases, boolean inherited) {
    super(position, mode.title());
    this.mode = mode;
    this.aliases = aliases;
    this.inherited = inherited;
  }

  /**
   * Returns a query with a further locking clause. One without FROM stays as it is.
   *
   * @param names what OF names, or empty
   * @param position of the clause
   * @throws ParseError 0A000 when a row of the result stands for several rows
   */
  public static SqlNode attach(
      SqlNode query, Mode mode, List<SqlIdentifier> names, SqlParserPos position) {
    SqlSelect select = selectOf(query);
    if (select == null || select.isDistinct() || select.getGroup() != null) {
      throw ParseError.unsupported(
          position,
          mode.title() + " is not allowed with DISTINCT, GROUP BY and set operations",
          "lock the rows in a subquery");
    }
    List<String> items = items(select.getFrom()).map(SqlValidatorUtil::alias).toList();
    for (SqlIdentifier name : names) {
      if (!items.contains(name.names.getLast())) {
        throw ParseError.syntax(
            name.getParserPosition(), name + " is not in FROM", "name the table or its alias");
      }
    }
    List<String> aliases =
        items.size() == 1 ? List.of() : names.stream().map(name -> name.names.getLast()).toList();
    return items.isEmpty() ? query : new RowLock(position, mode, aliases, false).addTo(query);
  }

  /** Returns a subquery or the query of a view with the clause of the query that reads it. */
  public static SqlNode inherit(SqlNode query, Mode mode) {
    if (selectOf(query) == null && query.getKind() != SqlKind.VALUES) {
      throw ParseError.unsupported(
          query.getParserPosition(),
          mode.title() + " is not allowed with set operations",
          "name the tables to lock with OF");
    }
    return new RowLock(query.getParserPosition(), mode, List.of(), true).addTo(query);
  }

  private SqlNode addTo(SqlNode query) {
    return withHints(query, hints -> Stream.concat(hints, Stream.of(this)));
  }

  /** Returns the locking clauses of a query. */
  public static List<RowLock> of(SqlNode query) {
    return selectOf(query) instanceof SqlSelect select
            && select.getHints() instanceof SqlNodeList hints
        ? hints.stream().filter(RowLock.class::isInstance).map(RowLock.class::cast).toList()
        : List.of();
  }

  /** Returns a query without its locking clauses. */
  public static SqlNode without(SqlNode query) {
    return withHints(query, hints -> hints.filter(hint -> !(hint instanceof RowLock)));
  }

  /** Returns the SELECT that the locking clauses of a query belong to; null if there is none. */
  public static @Nullable SqlSelect selectOf(SqlNode query) {
    return switch (query) {
      case SqlSelect select -> select;
      case SqlOrderBy ordered -> selectOf(ordered.query);
      case SqlWith with -> selectOf(with.body);
      case WithStatement with -> selectOf(with.body);
      default -> null;
    };
  }

  private static SqlNode withHints(SqlNode query, UnaryOperator<Stream<SqlNode>> change) {
    SqlParserPos position = query.getParserPosition();
    return switch (query) {
      case SqlSelect select -> {
        SqlSelect copy = SqlNode.clone(select);
        List<SqlNode> hints = Objects.requireNonNullElse(select.getHints(), SqlNodeList.EMPTY);
        copy.setHints(new SqlNodeList(change.apply(hints.stream()).toList(), position));
        yield copy;
      }
      case SqlOrderBy ordered ->
          new SqlOrderBy(
              position,
              withHints(ordered.query, change),
              ordered.orderList,
              ordered.offset,
              ordered.fetch);
      case SqlWith with -> new SqlWith(position, with.withList, withHints(with.body, change));
      case WithStatement with ->
          new WithStatement(
              position, new SqlNodeList(with.items(), position), withHints(with.body, change));
      default -> query;
    };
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

  /** Returns whether it was written in a query that reads this one. */
  public boolean isInherited() {
    return inherited;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    if (!aliases.isEmpty()) {
      writer.keyword("OF");
      writer.literal(aliases.stream().map(Identifiers::text).collect(Collectors.joining(", ")));
    }
    switch (mode.waiting) {
      case WAIT -> {}
      case NOWAIT -> writer.keyword("NOWAIT");
      case SKIP_LOCKED -> writer.keyword("SKIP LOCKED");
    }
  }
}
