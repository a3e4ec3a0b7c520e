package io.phenixdb.parser.expression;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.tree.Selects;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlBasicCall;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * The SEARCH and CYCLE clauses of a recursive query, which add array columns with the path to each
 * row.
 *
 * <pre>
 * SEARCH DEPTH FIRST BY a SET o     o is ARRAY[a], then o || a
 * SEARCH BREADTH FIRST BY a SET o   o is ARRAY[0, a], then ARRAY[o[1] + 1, a]
 * CYCLE a SET c USING p             p is ARRAY[a], then p || a; c is a = ANY (p), where rows end
 * </pre>
 *
 * Several columns are one row value in place of {@code a}; {@code path_element} makes one of a
 * single column . Also, a breadth-first order by them is {@code ROW(depth, a, b)}. Each half of the
 * query becomes a subquery, which also passes on the traces of the row that it has read. Confined
 * to one parse.
 */
public final class RecursionTrace {

  private static final SqlParserPos NOWHERE = SqlParserPos.ZERO;
  private static final String HALF = "$half";
  private static final String PREVIOUS = "$previous_";

  private final List<SqlIdentifier> traced = new ArrayList<>();
  private final List<Trace> traces = new ArrayList<>();

  /** The condition for a row to have successors, given the name of the query in its FROM. */
  private @Nullable Function<String, SqlNode> continues;

  /** An added column with its value in the first half and in the recursive half. */
  private record Trace(SqlIdentifier name, SqlNode start, SqlNode step) {}

  /** Notes SEARCH. */
  public void search(boolean depth, SqlNodeList columns, SqlIdentifier order) {
    SqlNode key = key(columns);
    if (depth) {
      traces.add(new Trace(order, array(List.of(key)), appended(order, key)));
      return;
    }
    boolean one = columns.size() == 1;
    SqlNode level =
        one
            ? FunctionOperator.call("path_depth", NOWHERE, List.of(previous(order)))
            : SqlStdOperatorTable.DOT.createCall(NOWHERE, previous(order), name("f1"));
    List<SqlNode> start = new ArrayList<>(columns);
    List<SqlNode> step = new ArrayList<>(columns);
    start.addFirst(number(0));
    step.addFirst(SqlStdOperatorTable.PLUS.createCall(NOWHERE, level, number(1)));
    traces.add(
        new Trace(order, one ? element(start) : row(start), one ? element(step) : row(step)));
  }

  /** Notes CYCLE; without values the mark is true or false. */
  public void cycle(
      SqlNodeList columns,
      SqlIdentifier mark,
      @Nullable SqlNode found,
      @Nullable SqlNode otherwise,
      SqlIdentifier path) {
    SqlNode key = key(columns);
    SqlNode yes = found == null ? SqlLiteral.createBoolean(true, NOWHERE) : found;
    SqlNode no = otherwise == null ? SqlLiteral.createBoolean(false, NOWHERE) : otherwise;
    SqlNode seen = FunctionOperator.call("array_contains", NOWHERE, List.of(previous(path), key));
    traces.add(
        new Trace(
            mark, no, new SqlCase(NOWHERE, null, SqlNodeList.of(seen), SqlNodeList.of(yes), no)));
    traces.add(new Trace(path, array(List.of(key)), appended(path, key)));
    continues =
        self ->
            SqlStdOperatorTable.NOT_EQUALS.createCall(NOWHERE, name(self, mark.getSimple()), yes);
  }

  private SqlNode key(SqlNodeList columns) {
    Set<String> seen = new HashSet<>();
    for (SqlNode column : columns) {
      traced.add((SqlIdentifier) column);
      if (!seen.add(column.toString())) {
        throw ParseError.syntax(column.getParserPosition(), column + " is named twice", null);
      }
    }
    return columns.size() == 1 ? element(columns) : row(columns);
  }

  /**
   * Adds the columns to a query of WITH.
   *
   * @return its list of column names with theirs, or null when it needs none
   */
  public @Nullable SqlNodeList apply(
      SqlIdentifier name, @Nullable SqlNodeList columns, SqlNode query) {
    if (traces.isEmpty()) {
      return columns;
    }
    SqlNode body = query instanceof SqlOrderBy ordered ? ordered.query : query;
    if (!(body instanceof SqlBasicCall union)
        || body.getKind() != SqlKind.UNION
        || !(union.operand(0) instanceof SqlSelect first)
        || !(union.operand(1) instanceof SqlSelect next)) {
      throw ParseError.syntax(
          name.getParserPosition(),
          "SEARCH and CYCLE belong to a recursive query",
          "write SELECT ... UNION ALL SELECT ... before them");
    }
    String self = alias(next.getFrom(), name.getSimple());
    if (self == null) {
      throw ParseError.syntax(
          name.getParserPosition(), "the second SELECT does not read " + name, null);
    }
    List<String> own = columns == null ? labels(first) : SqlIdentifier.simpleNames(columns);
    List<String> added = traces.stream().map(trace -> trace.name().getSimple()).toList();
    requireNames(own, added);
    passOn(next, self, own, added);
    List<String> passed = added.stream().map(PREVIOUS::concat).toList();
    union.setOperand(0, around(first, own, own, Trace::start));
    union.setOperand(1, around(next, joined(own, passed), own, Trace::step));
    return new SqlNodeList(names(joined(own, added)), name.getParserPosition());
  }

  private static List<String> labels(SqlSelect first) {
    List<String> labels = new ArrayList<>();
    for (SqlNode item : first.getSelectList()) {
      SqlNode label = item.getKind() == SqlKind.AS ? ((SqlCall) item).operand(1) : item;
      if (label instanceof SqlIdentifier id && id.isStar()) {
        throw ParseError.unsupported(
            item.getParserPosition(),
            "SEARCH and CYCLE need the names of the columns",
            "name them after WITH, or write no *");
      }
      labels.add(
          label instanceof SqlIdentifier id ? id.names.getLast() : "column" + (labels.size() + 1));
    }
    return labels;
  }

  private void requireNames(List<String> own, List<String> added) {
    for (SqlIdentifier column : traced) {
      if (!own.contains(column.toString())) {
        throw ParseError.syntax(
            column.getParserPosition(), "the query has no column " + column, null);
      }
    }
    for (Trace trace : traces) {
      if (Collections.frequency(joined(own, added), trace.name().getSimple()) > 1) {
        throw ParseError.syntax(
            trace.name().getParserPosition(),
            "the query already has a column " + trace.name(),
            null);
      }
    }
  }

  /** Appends the traces of the row that was read. A star over that row does not include them. */
  private void passOn(SqlSelect next, String self, List<String> own, List<String> added) {
    List<SqlNode> items = new ArrayList<>();
    for (SqlNode item : next.getSelectList()) {
      boolean ofSelf =
          item instanceof SqlIdentifier star
              && star.isStar()
              && (star.names.getFirst().equals(self)
                  || (star.names.size() == 1 && !(next.getFrom() instanceof SqlJoin)));
      items.addAll(
          ofSelf ? own.stream().map(column -> name(self, column)).toList() : List.of(item));
    }
    added.forEach(column -> items.add(name(self, column)));
    next.setSelectList(new SqlNodeList(items, NOWHERE));
    if (continues != null) {
      SqlNode condition = continues.apply(self);
      SqlNode where = next.getWhere();
      next.setWhere(
          where == null
              ? condition
              : SqlStdOperatorTable.AND.createCall(NOWHERE, where, condition));
    }
  }

  /** {@code SELECT own, traces FROM (half) AS $half (columns)}. */
  private SqlNode around(
      SqlSelect half, List<String> columns, List<String> own, Function<Trace, SqlNode> value) {
    List<SqlNode> items = new ArrayList<>(names(own));
    traces.forEach(trace -> items.add(value.apply(trace)));
    List<SqlNode> aliased = new ArrayList<>(List.of(half, name(HALF)));
    aliased.addAll(names(columns));
    SqlNode from = SqlStdOperatorTable.AS.createCall(NOWHERE, aliased);
    return Selects.of(half.getParserPosition(), new SqlNodeList(items, NOWHERE), from, null);
  }

  private static List<String> joined(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private static SqlNode name(String... parts) {
    return new SqlIdentifier(List.of(parts), NOWHERE);
  }

  private static List<SqlNode> names(List<String> names) {
    return names.stream().map(RecursionTrace::name).toList();
  }

  private static SqlNode previous(SqlIdentifier trace) {
    return name(PREVIOUS + trace.getSimple());
  }

  private static SqlNode number(int value) {
    return SqlLiteral.createExactNumeric(Integer.toString(value), NOWHERE);
  }

  private static SqlNode array(List<SqlNode> elements) {
    return SqlStdOperatorTable.ARRAY_VALUE_CONSTRUCTOR.createCall(NOWHERE, elements);
  }

  private static SqlNode element(List<SqlNode> values) {
    return FunctionOperator.call("path_element", NOWHERE, List.copyOf(values));
  }

  private static SqlNode row(List<SqlNode> fields) {
    return SqlStdOperatorTable.ROW.createCall(NOWHERE, List.copyOf(fields));
  }

  private static SqlNode appended(SqlIdentifier path, SqlNode key) {
    return FunctionOperator.JOINED.createCall(NOWHERE, previous(path), array(List.of(key)));
  }

  /** The name by which FROM reads a table, or null. */
  private static @Nullable String alias(@Nullable SqlNode from, String table) {
    return switch (from) {
      case SqlJoin join -> {
        String left = alias(join.getLeft(), table);
        yield left == null ? alias(join.getRight(), table) : left;
      }
      case SqlIdentifier name when name.isSimple() && name.getSimple().equals(table) -> table;
      case SqlCall call when call.getKind() == SqlKind.AS ->
          alias(call.operand(0), table) == null
              ? null
              : Objects.requireNonNull((SqlIdentifier) call.operand(1)).getSimple();
      case null, default -> null;
    };
  }
}
