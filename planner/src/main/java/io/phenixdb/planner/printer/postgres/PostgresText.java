package io.phenixdb.planner.printer.postgres;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.binder.macro.ItemNames;
import io.phenixdb.planner.logical.lookup.RelationNames;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.SelectItems;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.QualifiedName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlSetOperator;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/**
 * Writes what the catalog stores as canonical text as PostgreSQL does: {@code x::text}, parentheses
 * around all operators, a line for each column and clause. Syntax that PostgreSQL lacks, such as a
 * graph pattern, is unchanged. Stateless.
 */
public final class PostgresText {
  private PostgresText() {}

  /**
   * The query of a view as {@code pg_get_viewdef} shows it.
   *
   * @param columns names that replace those of the query, or empty
   * @param pretty whether to omit the parentheses that nothing needs
   */
  public static String view(
      String canonical, List<String> columns, boolean pretty, ObjectNaming naming) {
    SqlNode query = prepared(StoredSql.query(canonical), naming);
    List<SqlSelect> branches = new ArrayList<>();
    if (!columns.isEmpty() && takesAliases(query, columns.size(), branches)) {
      branches.forEach(select ->
          select.setSelectList(
              Trees.list(
                  Trees.aliased(
                      select.getSelectList().stream().map(SqlUtil::stripAs).toList(), columns))));
    } else if (!columns.isEmpty() && !columns.equals(names(query))) {
      query = named(query, columns);
    }
    return new QueryText(naming, pretty).top(query) + ";";
  }

  /**
   * The body of a function that is bound once: RETURN and an expression, or a query between BEGIN
   * ATOMIC and END.
   */
  public static String body(String canonical, boolean returnsValue, ObjectNaming naming) {
    SqlShuttle parameters =
        new CopyingShuttle() {
          @Override
          public SqlNode visit(SqlIdentifier name) {
            return name.names.getLast().matches("\\$\\d+")
                ? new Printed(name.names.getLast())
                : name;
          }
        };
    SqlNode query =
        Objects.requireNonNull(prepared(StoredSql.statement(canonical), naming).accept(parameters));
    QueryText text = new QueryText(naming, false);
    if (returnsValue
        && query instanceof SqlSelect select
        && select.getSelectList().size() == 1
        && CanonicalText.of(select)
            .equals(
                CanonicalText.of(
                    Selects.of(
                        List.of(SqlUtil.stripAs(select.getSelectList().getFirst())),
                        null,
                        null)))) {
      return "RETURN " + text.expression(select.getSelectList().getFirst()).stripLeading();
    }
    return "BEGIN ATOMIC\n" + text.top(query) + ";\nEND";
  }

  private static SqlNode prepared(SqlNode stored, ObjectNaming naming) {
    return RelationNames.replaced(stored, naming::parts);
  }

  /** Whether no clause depends on the names of a query's columns; collects its select lists. */
  private static boolean takesAliases(SqlNode query, int columns, List<SqlSelect> branches) {
    return switch (query) {
      case SqlSelect select ->
          branches.add(select)
              && select.getSelectList().size() == columns
              && select.getSelectList().stream().noneMatch(SelectItems::isStar)
              && !readsOwnNames(select);
      case SqlWith with -> takesAliases(with.body, columns, branches);
      case SqlCall set when set.getOperator() instanceof SqlSetOperator ->
          set.getOperandList().stream().allMatch(side -> takesAliases(side, columns, branches));
      default -> false;
    };
  }

  /** Whether a query has a name that may be the alias of one of its items. */
  private static boolean readsOwnNames(SqlSelect select) {
    Set<@Nullable String> aliases = new HashSet<>();
    List<@Nullable SqlNode> parts =
        new ArrayList<>(
            Arrays.asList(
                select.getOperandList().getFirst(),
                select.getWhere(),
                select.getGroup(),
                select.getHaving(),
                select.getQualify(),
                select.getWindowList()));
    for (SqlNode item : select.getSelectList()) {
      aliases.add(ItemNames.of(item));
      parts.add(SqlUtil.stripAs(item));
    }
    return parts.stream()
        .flatMap(Stream::ofNullable)
        .flatMap(part -> Calls.names(part).stream())
        .anyMatch(name -> name.isSimple() && aliases.contains(name.getSimple()));
  }

  /** The names that a query's own text gives its columns; empty where it leaves one open. */
  private static List<String> names(SqlNode query) {
    List<String> names = new ArrayList<>();
    for (SqlNode item : first(query)) {
      String name = ItemNames.of(item);
      if (name == null || name.isEmpty()) {
        return List.of();
      }
      names.add(name);
    }
    return names;
  }

  /** The select list that names the columns of a query. */
  private static SqlNodeList first(SqlNode query) {
    return switch (query) {
      case SqlSelect select -> select.getSelectList();
      case SqlOrderBy ordered -> first(ordered.query);
      case SqlWith with -> first(with.body);
      case SqlCall set when set.getOperator() instanceof SqlSetOperator -> first(set.operand(0));
      default -> SqlNodeList.EMPTY;
    };
  }

  /** {@code SELECT * FROM (query) AS named (columns)}. */
  private static SqlNode named(SqlNode query, List<String> columns) {
    return Selects.of(Trees.names(columns), Trees.as(query, "named", columns), null);
  }

  /** An expression, or several with commas: a default, a condition, the keys of an index. */
  public static String expression(String canonical, ObjectNaming naming) {
    return expression(canonical, naming, false);
  }

  /** An expression; a pretty one has no parentheses that nothing needs. */
  public static String expression(String canonical, ObjectNaming naming, boolean pretty) {
    List<SqlNode> expressions = StoredSql.expressions(canonical);
    boolean subqueries =
        expressions.stream().anyMatch(each -> Calls.anyIn(each, call -> call.isA(SqlKind.QUERY)));
    QueryText text = new QueryText(subqueries ? naming.untyped() : naming, pretty);
    return expressions.stream()
        .map(expression -> text.expression(prepared(expression, naming)))
        .collect(Collectors.joining(", "));
  }

  /** The tables, views and graphs that a query of canonical text reads. */
  public static Set<QualifiedName> relations(String canonical) {
    return RelationNames.of(StoredSql.query(canonical));
  }
}
