package io.phenixdb.planner.bind.time;

import io.phenixdb.parser.PhenixParser;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.planner.bind.expression.AggregateSyntax;
import io.phenixdb.planner.bind.macro.ItemNames;
import io.phenixdb.planner.bind.macro.NamedArguments;
import io.phenixdb.planner.error.StatementErrors;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlShuttle;
import org.apache.calcite.util.Litmus;
import org.jspecify.annotations.Nullable;

/**
 * GROUP BY TIME_BUCKET_GAPFILL: a row for each bucket of time, also where there is nothing to
 * group.
 *
 * <pre>
 *   SELECT TIME_BUCKET_GAPFILL(w, t) AS day, k, LOCF(AVG(v)) FROM m GROUP BY day, k
 *
 *   WITH $filled ($b, $k1, $v1) AS (SELECT TIME_BUCKET(w, t), k, AVG(v) FROM m GROUP BY 1, 2)
 *   SELECT $b AS day, $k1 AS k, LAST_VALUE($v1) IGNORE NULLS OVER (...)
 *   FROM (all buckets) CROSS JOIN (all k) LEFT JOIN $filled ON (the same bucket and k)
 * </pre>
 *
 * <p>HAVING judges the filled rows. Names with a dollar sign are no users' names. Confined to one
 * query.
 */
public final class GapFilling {
  private static final String NAME = "TIME_BUCKET_GAPFILL";
  private static final String CARRIED = "LOCF";
  private static final String LOCF_USAGE =
      "write LOCF(value [, prev] [, treat_null_as_missing => TRUE])";
  private static final String BETWEEN = "INTERPOLATE";
  private static final String NULL_AS_MISSING = "TREAT_NULL_AS_MISSING";

  private final SqlSelect select;
  private final BucketRange range;
  private final List<SqlNode> keys = new ArrayList<>();
  private final List<SqlNode> values = new ArrayList<>();
  private final List<String> filledValues = new ArrayList<>();
  private final Map<String, SqlNode> parts = new HashMap<>();

  private GapFilling(SqlSelect select, SqlCall bucket) {
    this.select = select;
    this.range = new BucketRange(bucket, select.getWhere());
  }

  /** The query without the call; any other node as it is. */
  public static SqlCall resolved(SqlCall written) {
    SqlNode query = written instanceof SqlOrderBy ordered ? ordered.query : written;
    if (!(query instanceof SqlSelect select) || select.getGroup() == null) {
      return written;
    }
    List<SqlNode> groups = groups(select);
    SqlNode bucket = groups.stream().filter(GapFilling::isBucket).findFirst().orElse(null);
    if (bucket == null) {
      return written;
    }
    SqlCall filled = new GapFilling(select, (SqlCall) bucket).query(groups);
    return written instanceof SqlOrderBy ordered
        ? new SqlOrderBy(
            ordered.getParserPosition(), filled, ordered.orderList, ordered.offset, ordered.fetch)
        : filled;
  }

  private static boolean isBucket(SqlNode node) {
    return isCall(node, NAME);
  }

  private static boolean isCall(SqlNode node, String name) {
    return node instanceof SqlCall call && call.getOperator().getName().equalsIgnoreCase(name);
  }

  /** What is grouped by: names and numbers of items stand for these. */
  private static List<SqlNode> groups(SqlSelect select) {
    List<SqlNode> groups = new ArrayList<>();
    for (SqlNode group : Objects.requireNonNull(select.getGroup())) {
      SqlNode found = group;
      for (int i = 0; i < select.getSelectList().size(); i++) {
        SqlNode item = select.getSelectList().get(i);
        boolean named =
            group instanceof SqlIdentifier name
                && name.isSimple()
                && item.getKind() == SqlKind.AS
                && ((SqlIdentifier) ((SqlCall) item).operand(1))
                    .getSimple()
                    .equals(name.getSimple());
        boolean numbered =
            group instanceof SqlNumericLiteral number && number.toString().equals("" + (i + 1));
        found = named || numbered ? expression(item) : found;
      }
      groups.add(found);
    }
    return groups;
  }

  private static SqlNode expression(SqlNode item) {
    return item.getKind() == SqlKind.AS ? ((SqlCall) item).operand(0) : item;
  }

  private SqlCall query(List<SqlNode> groups) {
    if (!select.getWindowList().isEmpty() || select.getQualify() != null) {
      throw StatementErrors.unsupported(
          select, NAME + " beside WINDOW or QUALIFY", "put the query into FROM (...)");
    }
    groups.stream().filter(group -> !isBucket(group)).forEach(keys::add);
    ItemNames.resolve(select);
    List<SqlNode> items = new ArrayList<>();
    for (SqlNode item : select.getSelectList()) {
      SqlNode shown = Objects.requireNonNull(expression(item).accept(new Outside()));
      SqlIdentifier name = name(item);
      items.add(
          name == null
              ? shown
              : SqlStdOperatorTable.AS.createCall(item.getParserPosition(), shown, name));
    }
    SqlNode having =
        select.getHaving() == null ? null : withItems(select.getHaving()).accept(new Outside());
    parts.put("$inner", inner(groups));
    range.addTo(parts);
    SqlSelect filled = (SqlSelect) with(PhenixParser.parseQuery(text()));
    filled.setSelectList(new SqlNodeList(items, select.getSelectList().getParserPosition()));
    filled.setWhere(having);
    return filled;
  }

  /** A condition with the expressions of select items in the place of their names. */
  private SqlNode withItems(SqlNode condition) {
    return Objects.requireNonNull(
        condition.accept(
            new SqlShuttle() {
              @Override
              public @Nullable SqlNode visit(SqlCall call) {
                return AggregateSyntax.isAggregate(call) ? call : super.visit(call);
              }

              @Override
              public SqlNode visit(SqlIdentifier name) {
                for (SqlNode item : select.getSelectList()) {
                  if (item.getKind() == SqlKind.AS && name.equalsDeep(name(item), Litmus.IGNORE)) {
                    return CopyingShuttle.copy(expression(item));
                  }
                }
                return name;
              }
            }));
  }

  /** What an item is called, or null where it has no name. */
  private static @Nullable SqlIdentifier name(SqlNode item) {
    if (item instanceof SqlIdentifier column) {
      if (column.isStar()) {
        throw StatementErrors.unsupported(column, "* beside " + NAME, "name the columns");
      }
      return new SqlIdentifier(column.names.getLast(), column.getParserPosition());
    }
    return item.getKind() == SqlKind.AS ? ((SqlCall) item).operand(1) : null;
  }

  /** The groups that there are, as a query whose columns are the bucket, the keys, the values. */
  private SqlNode inner(List<SqlNode> groups) {
    SqlParserPos position = select.getParserPosition();
    SqlNodeList columns = new SqlNodeList(position);
    columns.add(range.bucket());
    columns.addAll(keys);
    columns.addAll(values);
    SqlSelect inner = (SqlSelect) select.clone(position);
    inner.setSelectList(columns);
    inner.setHaving(null);
    inner.setGroupBy(
        new SqlNodeList(
            groups.stream().map(group -> isBucket(group) ? range.bucket() : group).toList(),
            position));
    return inner;
  }

  private String text() {
    String names = "\"$b\"" + each(keys, ", \"$k%d\"") + each(values, ", \"$v%d\"");
    String all =
        keys.isEmpty()
            ? ""
            : " CROSS JOIN (SELECT DISTINCT "
                + each(keys, ", \"$k%d\"").substring(2)
                + " FROM \"$filled\") AS \"$k\"";
    return "SELECT * FROM (SELECT *"
        + String.join("", filledValues)
        + " FROM (WITH \"$filled\" ("
        + names
        + ") AS (SELECT * FROM \"$inner\") SELECT \"$s\".\"$b\""
        + each(keys, ", \"$k\".\"$k%d\"")
        + each(values, ", \"$i\".\"$v%d\"")
        + " FROM "
        + range.series()
        + all
        + " LEFT JOIN \"$filled\" AS \"$i\" ON \"$i\".\"$b\" = \"$s\".\"$b\""
        + each(keys, " AND \"$i\".\"$k%1$d\" IS NOT DISTINCT FROM \"$k\".\"$k%1$d\"")
        + " WHERE "
        + range.end()
        + ") AS \"$rows\") AS \"$rows\"";
  }

  private static String each(List<SqlNode> nodes, String format) {
    IntFunction<String> text = number -> format.formatted(number);
    return IntStream.rangeClosed(1, nodes.size()).mapToObj(text).collect(Collectors.joining());
  }

  /** Puts the parts where their names stand. */
  private SqlNode with(SqlNode template) {
    return Objects.requireNonNull(
        template.accept(
            new SqlShuttle() {
              @Override
              public SqlNode visit(SqlIdentifier name) {
                SqlNode part = name.isSimple() ? parts.get(name.getSimple()) : null;
                return part == null
                    ? name
                    : name.getSimple().equals("$inner")
                        ? SqlStdOperatorTable.AS.createCall(
                            part.getParserPosition(),
                            part,
                            new SqlIdentifier("$rows", part.getParserPosition()))
                        : part;
              }
            }));
  }

  private static SqlNode column(String name, int number, SqlParserPos position) {
    return new SqlIdentifier(name + number, position);
  }

  /** Turns an expression over groups into one over the columns of filled rows. */
  private final class Outside extends SqlShuttle {
    @Override
    public @Nullable SqlNode visit(SqlIdentifier name) {
      return key(name) == null ? name : key(name);
    }

    @Override
    public @Nullable SqlNode visit(SqlCall call) {
      SqlNode key = key(call);
      if (key != null) {
        return key;
      }
      if (isBucket(call)) {
        return new SqlIdentifier("$b", call.getParserPosition());
      }
      if (isCall(call, CARRIED)) {
        return carried(call);
      }
      if (isCall(call, BETWEEN)) {
        if (call.operandCount() != 1) {
          throw StatementErrors.unsupported(
              call, BETWEEN + " with more than a value", "write COALESCE");
        }
        return filled(interpolated(valueName(call.operand(0))), call);
      }
      if (call.getKind() == SqlKind.OVER || call.isA(SqlKind.QUERY)) {
        throw StatementErrors.unsupported(
            call, "a window or query beside " + NAME, "put the query into FROM (...)");
      }
      boolean whole = call.getKind() == SqlKind.FILTER || call.getKind() == SqlKind.WITHIN_GROUP;
      return whole || AggregateSyntax.isAggregate(call)
          ? column("$v", value(call), call.getParserPosition())
          : super.visit(call);
    }

    /** {@code LOCF(value [, prev] [, treat_null_as_missing])}. */
    private SqlNode carried(SqlCall call) {
      NamedArguments given =
          new NamedArguments(call, Set.of("VALUE", "PREV", NULL_AS_MISSING), LOCF_USAGE);
      SqlNode argument = given.get(0, "VALUE");
      SqlNode previous = given.get(1, "PREV");
      SqlNode option = given.get(2, NULL_AS_MISSING);
      Boolean skipsNulls =
          option == null
              ? Boolean.TRUE
              : option instanceof SqlLiteral literal && literal.getValue() instanceof Boolean truth
                  ? truth
                  : null;
      if (argument == null || skipsNulls == null || call.operandCount() > 3) {
        throw StatementErrors.unsupported(call, CARRIED + " with these arguments", LOCF_USAGE);
      }
      SqlParserPos position = call.getParserPosition();
      String value = valueName(argument);
      // The bucket whose value is carried: the last with a value, or the last with rows.
      String source =
          lastBucketWith(
              skipsNulls
                  ? value
                  : valueName(
                      SqlStdOperatorTable.COUNT.createCall(
                          position, SqlIdentifier.star(position))));
      SqlNode result =
          filled(
              skipsNulls
                  ? last(value)
                  : "CASE WHEN %s = %s THEN %s END"
                      .formatted(source, lastBucketWith(value), last(value)),
              call);
      if (previous == null) {
        return result;
      }
      return new SqlCase(
          position,
          null,
          SqlNodeList.of(SqlStdOperatorTable.IS_NULL.createCall(position, filled(source, call))),
          SqlNodeList.of(
              previous.isA(SqlKind.QUERY)
                  ? previous
                  : Objects.requireNonNull(previous.accept(this))),
          result);
    }

    private String valueName(SqlNode expression) {
      return "\"$v" + value(expression) + '"';
    }

    /** The column of an expression over the filled rows. */
    private SqlNode filled(String expression, SqlCall call) {
      filledValues.add(", " + expression + " AS \"$f" + (filledValues.size() + 1) + '"');
      return column("$f", filledValues.size(), call.getParserPosition());
    }

    private @Nullable SqlNode key(SqlNode node) {
      for (int i = 0; i < keys.size(); i++) {
        if (keys.get(i).equalsDeep(node, Litmus.IGNORE)) {
          return column("$k", i + 1, node.getParserPosition());
        }
      }
      return null;
    }

    private int value(SqlNode expression) {
      values.add(expression);
      return values.size();
    }
  }

  private String window(String rows) {
    String partition =
        keys.isEmpty() ? "" : "PARTITION BY " + each(keys, ", \"$k%d\"").substring(2);
    return " IGNORE NULLS OVER (" + partition + " ORDER BY \"$b\" ROWS BETWEEN " + rows + ")";
  }

  private String last(String value) {
    return "LAST_VALUE(" + value + ")" + window("UNBOUNDED PRECEDING AND CURRENT ROW");
  }

  private String lastBucketWith(String value) {
    return last("CASE WHEN " + value + " IS NOT NULL THEN \"$b\" END");
  }

  private String next(String value) {
    return "FIRST_VALUE(" + value + ")" + window("CURRENT ROW AND UNBOUNDED FOLLOWING");
  }

  /** On the line between the values before and behind. */
  private String interpolated(String value) {
    String seconds =
        range.isOfIntegers() ? "CAST(\"$b\" AS DECIMAL(19, 0))" : "EXTRACT(EPOCH FROM \"$b\")";
    String known = "CASE WHEN " + value + " IS NOT NULL THEN " + seconds + " END";
    String before = last(known);
    return "COALESCE(%s, %s + (%s - %s) * (%s - %s) / (%s - %s))"
        .formatted(
            value, last(value), next(value), last(value), seconds, before, next(known), before);
  }
}
