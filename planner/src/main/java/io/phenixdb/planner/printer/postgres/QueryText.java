package io.phenixdb.planner.printer.postgres;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.expression.MergedAlias;
import io.phenixdb.parser.expression.RecordColumns;
import io.phenixdb.parser.expression.RowsFrom;
import io.phenixdb.parser.query.MaterializedWithItem;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.parser.tree.OnlyName;
import io.phenixdb.planner.binder.expression.ColumnReferences;
import io.phenixdb.planner.binder.macro.ItemNames;
import io.phenixdb.planner.syntax.JoinsAfterComma;
import io.phenixdb.storage.catalog.QualifiedName;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.calcite.sql.JoinConditionType;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlAsofJoin;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUnresolvedFunction;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/**
 * Formats queries with a line for each column, join and clause, and indents subqueries. Confined to
 * one text.
 */
final class QueryText {
  private static final int STEP = 8;

  private final ObjectNaming naming;
  private final ExpressionText expressions;
  private final boolean pretty;

  /** How far the query that is being written stands to the right. */
  private int indent;

  /** A writer; a pretty text has no parentheses that nothing needs. */
  QueryText(ObjectNaming naming, boolean pretty) {
    this.pretty = pretty;
    this.naming = naming;
    this.expressions = new ExpressionText(naming, this, pretty);
  }

  /** A query that stands in no other one. */
  String top(SqlNode query) {
    return " " + query(query);
  }

  String expression(SqlNode expression) {
    return expressions.of(expression);
  }

  /**
   * Syntax that is written as it is stored, except for the calls and casts in it, whose names
   * depend on the session.
   */
  String canonical(SqlNode node) {
    // A query that PostgreSQL cannot read anyway keeps the calls that stand for operators.
    boolean ofPostgres = !node.isA(SqlKind.QUERY);
    SqlShuttle parts =
        new CopyingShuttle() {
          @Override
          @SuppressWarnings("ReferenceEquality")
          public @Nullable SqlNode visit(SqlCall call) {
            boolean named =
                call.getKind() == SqlKind.CAST
                    || (call.getOperator() instanceof SqlUnresolvedFunction
                        && (ofPostgres || ExpressionText.symbol(call) == null));
            return named && call != node
                ? new Printed(new ExpressionText(naming, QueryText.this, false).of(call))
                : super.visit(call);
          }
        };
    return CanonicalText.of(Objects.requireNonNull(node.accept(parts)));
  }

  /** A line break and blanks, from where the present query stands. */
  String line(int blanks) {
    return "\n" + " ".repeat(indent + blanks);
  }

  /** A query as a part of another one, in parentheses. */
  String nested(SqlNode query) {
    indent += STEP;
    String text = "( " + query(query) + ")";
    indent -= STEP;
    return text;
  }

  private String query(SqlNode query) {
    return switch (query) {
      case SqlOrderBy ordered -> ordered(ordered);
      case SqlWith with -> with(with);
      case SqlSelect select when isPlain(select) -> select(select);
      case SqlCall call when isSet(call) -> set(call);
      case SqlCall call when call.getKind() == SqlKind.VALUES -> values(call);
      default -> canonical(query);
    };
  }

  /** Whether there is nothing in it that PostgreSQL has no words for. */
  private static boolean isPlain(SqlSelect select) {
    return select.getQualify() == null
        && !select.hasHints()
        && !hasAsofJoin(select.getFrom())
        && !(select.getFetch() instanceof SqlCall)
        && ((SqlNodeList) select.getOperandList().getFirst())
            .stream().allMatch(SqlLiteral.class::isInstance);
  }

  private static boolean hasAsofJoin(@Nullable SqlNode from) {
    return from instanceof SqlJoin join
        && (join instanceof SqlAsofJoin
            || hasAsofJoin(join.getLeft())
            || hasAsofJoin(join.getRight()));
  }

  private static boolean isSet(SqlCall call) {
    return switch (call.getKind()) {
      case UNION, INTERSECT, EXCEPT -> true;
      default -> false;
    };
  }

  private String ordered(SqlOrderBy ordered) {
    if (ordered.fetch instanceof SqlCall) {
      return canonical(ordered);
    }
    return query(ordered.query)
        + list("  ORDER BY ", ordered.orderList)
        + clause(" OFFSET ", ordered.offset)
        + clause(" LIMIT ", ordered.fetch);
  }

  private String with(SqlWith with) {
    StringBuilder text = new StringBuilder("WITH ");
    boolean recursive = false;
    for (SqlNode node : with.withList) {
      recursive |= ((SqlWithItem) node).recursive.booleanValue();
    }
    if (recursive) {
      text.append("RECURSIVE ");
    }
    String separator = "";
    for (SqlNode node : with.withList) {
      SqlWithItem item = (SqlWithItem) node;
      text.append(separator).append(name(item.name));
      if (item.columnList != null) {
        text.append('(').append(names(item.columnList)).append(')');
      }
      indent += STEP;
      text.append(item instanceof MaterializedWithItem ? " AS MATERIALIZED (" : " AS (")
          .append(line(1))
          .append(query(item.query))
          .append(line(0))
          .append(')');
      indent -= STEP;
      separator = ", ";
    }
    return text.append(line(1)).append(query(with.body)).toString();
  }

  private String set(SqlCall call) {
    String operator = call.getOperator().getName();
    boolean continues =
        call.operand(0) instanceof SqlCall left && left.getOperator().equals(call.getOperator());
    return (continues ? query(call.operand(0)) : operand(call.operand(0)))
        + line(0)
        + operator
        + line(1)
        + operand(call.operand(1));
  }

  /** A side of a UNION: one with an order of its own needs parentheses, and so does a set. */
  private String operand(SqlNode query) {
    boolean bare = query instanceof SqlSelect || query.getKind() == SqlKind.VALUES;
    return bare ? query(query) : "(" + query(query) + ")";
  }

  private String values(SqlCall values) {
    return values.getOperandList().stream()
        .map(row ->
            ((SqlCall) row)
                .getOperandList().stream()
                    .map(expressions::of)
                    .collect(Collectors.joining(",", "(", ")")))
        .collect(Collectors.joining(", ", "VALUES ", ""));
  }

  private String select(SqlSelect select) {
    StringBuilder text = new StringBuilder(select.isDistinct() ? "SELECT DISTINCT " : "SELECT ");
    String separator = "";
    for (SqlNode item : select.getSelectList()) {
      String column = item(item);
      // An expression of several lines brings its first line break along.
      boolean broken = column.startsWith("\n");
      text.append(separator.isEmpty() || !broken ? separator : ",").append(column);
      separator = "," + line(4);
    }
    SqlNode from = select.getFrom();
    if (from != null) {
      text.append(line(3)).append("FROM ").append(from(from));
    }
    text.append(clause("  WHERE ", select.getWhere()))
        .append(list("  GROUP BY ", select.getGroup()))
        .append(clause(" HAVING ", select.getHaving()));
    if (!select.getWindowList().isEmpty()) {
      text.append(line(2)).append("WINDOW ").append(expressions.windows(select.getWindowList()));
    }
    return text.append(list("  ORDER BY ", select.getOrderList()))
        .append(clause(" OFFSET ", select.getOffset()))
        .append(clause(" LIMIT ", select.getFetch()))
        .toString();
  }

  private String item(SqlNode item) {
    SqlNode value = SqlUtil.stripAs(item);
    String name = ItemNames.of(item);
    return name == null || (value instanceof SqlIdentifier && name.equals(ItemNames.of(value)))
        ? expressions.of(value)
        : expressions.of(value) + " AS " + naming.quoted(name);
  }

  private String clause(String words, @Nullable SqlNode node) {
    return node == null ? "" : line(0) + words + expressions.of(node);
  }

  private String list(String words, @Nullable SqlNodeList nodes) {
    return nodes == null || nodes.isEmpty() ? "" : line(0) + words + expressions.list(nodes);
  }

  private String from(SqlNode source) {
    return switch (source) {
      case OnlyName table -> "ONLY " + name(table);
      case SqlIdentifier table -> name(table);

      case SqlJoin join when join.getJoinType() == JoinType.COMMA ->
          from(join.getLeft()) + "," + line(4) + from(join.getRight());
      case SqlJoin join -> group(join, joined(join));
      case SqlCall as when as.getOperator() == MergedAlias.INSTANCE ->
          group(as, joined(as.operand(0)) + " AS " + name(as.operand(1)));
      case SqlCall as when as.getKind() == SqlKind.AS -> aliased(as);
      case SqlCall lateral when lateral.getKind() == SqlKind.LATERAL ->
          "LATERAL " + from(lateral.operand(0));
      case SqlCall function when function.getKind() == SqlKind.COLLECTION_TABLE ->
          expressions.of(function.operand(0));
      case SqlCall unnest when unnest.getKind() == SqlKind.UNNEST -> unnest(unnest);
      case SqlCall one
          when one.getOperator() == RowsFrom.INSTANCE
              && one.operandCount() == 1
              && one.operand(0).getKind() == SqlKind.UNNEST ->
          from(one.operand(0));
      case SqlCall functions when functions.getOperator() == RowsFrom.INSTANCE ->
          functions.getOperandList().stream()
              .map(this::sideBySide)
              .collect(Collectors.joining(", ", "ROWS FROM(", ")"));
      case SqlCall function when function.getOperator() == RecordColumns.INSTANCE ->
          withColumns(function, name(RecordColumns.alias(function)));
      case SqlCall query when query.isA(SqlKind.QUERY) -> nested(query);
      default -> canonical(source);
    };
  }

  /** A function in ROWS FROM, where it has no alias. */
  private String sideBySide(SqlNode item) {
    if (item instanceof SqlCall unnest && unnest.getOperator() == SqlStdOperatorTable.UNNEST) {
      return unnest.getOperandList().stream()
          .map(array -> "unnest(" + expressions.asTexts(array) + ")")
          .collect(Collectors.joining(", "));
    }
    return item instanceof SqlCall function && function.getOperator() == RecordColumns.INSTANCE
        ? withColumns(function, "AS ")
        : from(item);
  }

  private String withColumns(SqlCall function, String alias) {
    return RecordColumns.columns(function).stream()
        .map(column -> name(column.name()) + " " + expressions.of(column.type()))
        .collect(Collectors.joining(", ", from(function.operand(0)) + " " + alias + "(", ")"));
  }

  private String unnest(SqlCall unnest) {
    boolean numbered = unnest.getOperator().getName().endsWith("ORDINALITY");
    if (unnest.operand(0).getKind() == SqlKind.COLLECTION_TABLE) {
      return expressions.of(unnest.<SqlCall>operand(0).operand(0)) + " WITH ORDINALITY";
    }
    if (unnest.operand(0) instanceof SqlCall call && call.getOperator() == RowsFrom.INSTANCE) {
      return from(call) + " WITH ORDINALITY";
    }
    return (unnest.operandCount() > 1 ? "UNNEST(" : "unnest(")
        + unnest.getOperandList().stream()
            .map(expressions::asTexts)
            .collect(Collectors.joining(", "))
        + (numbered ? ") WITH ORDINALITY" : ")");
  }

  private String aliased(SqlCall as) {
    List<SqlNode> operands = as.getOperandList();
    List<String> names =
        operands.size() > 2
            ? SqlIdentifier.simpleNames(operands.subList(2, operands.size()))
            : functionColumns(operands.getFirst());
    String columns =
        names.isEmpty()
            ? ""
            : names.stream().map(naming::quoted).collect(Collectors.joining(", ", "(", ")"));
    return enclosed(operands.get(0)) + " " + name((SqlIdentifier) operands.get(1)) + columns;
  }

  private List<String> functionColumns(SqlNode item) {
    return item.getKind() == SqlKind.COLLECTION_TABLE
            && ((SqlCall) item).operand(0) instanceof SqlCall call
            && call.getOperator().getNameAsId().names instanceof List<String> name
            && name.size() == 2
        ? naming.functionColumns(new QualifiedName(name.getFirst(), name.getLast()))
        : List.of();
  }

  /** The text of a join includes the items before its comma, which no parentheses may hold. */
  private String group(SqlNode join, String text) {
    return JoinsAfterComma.of(join) == null ? group(text) : text;
  }

  private String group(String text) {
    return pretty ? text : "(" + text + ")";
  }

  /** An item that needs parentheses if it is a join. */
  private String enclosed(SqlNode source) {
    return pretty && MergedAlias.join(source) instanceof SqlJoin
        ? "(" + from(source) + ")"
        : from(source);
  }

  private String joined(SqlJoin join) {
    String words =
        (join.isNatural() ? "NATURAL " : "")
            + switch (join.getJoinType()) {
              case INNER -> "JOIN ";
              case CROSS -> "CROSS JOIN ";
              default -> join.getJoinType().name() + " JOIN ";
            };
    SqlNode condition = join.getCondition();
    String on =
        condition == null
            ? ""
            : join.getConditionType() == JoinConditionType.USING
                ? " USING (" + names((SqlNodeList) condition) + ")"
                : " ON " + group(expressions.of(condition));
    return from(join.getLeft()) + line(5) + words + enclosed(join.getRight()) + on;
  }

  private String names(SqlNodeList names) {
    return names.stream()
        .map(column -> name((SqlIdentifier) column))
        .collect(Collectors.joining(", "));
  }

  /** A name in SQL; a star stands for all columns, and some words for a value. */
  String name(SqlIdentifier name) {
    if (name instanceof Printed printed) {
      return printed.getSimple();
    }
    String word = name.isSimple() ? name.getSimple().toUpperCase(Locale.ROOT) : "";
    if (ColumnReferences.NILADIC.contains(word) && !name.isComponentQuoted(0)) {
      return word;
    }
    return name.names.stream()
        .map(part -> part.isEmpty() ? "*" : naming.quoted(part))
        .collect(Collectors.joining("."));
  }
}
