package io.phenixdb.planner.binder.time;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.aliased;
import static io.phenixdb.planner.syntax.Trees.and;
import static io.phenixdb.planner.syntax.Trees.as;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.columns;
import static io.phenixdb.planner.syntax.Trees.equal;
import static io.phenixdb.planner.syntax.Trees.names;
import static io.phenixdb.planner.syntax.Trees.numbered;
import static io.phenixdb.planner.syntax.Trees.pairwise;
import static io.phenixdb.planner.syntax.Trees.star;
import static io.phenixdb.planner.syntax.Trees.when;
import static io.phenixdb.planner.syntax.Trees.with;

import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.planner.binder.macro.ItemNames;
import io.phenixdb.planner.binder.macro.NamedArguments;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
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
 *   WITH $filled ($b, $k0, $v0) AS (SELECT TIME_BUCKET(w, t), k, AVG(v) FROM m GROUP BY 1, 2)
 *   SELECT $b AS day, $k0 AS k, LAST_VALUE($v0) IGNORE NULLS OVER (...)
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

  /** The operand of a SELECT that holds DISTINCT. */
  private static final int KEYWORDS = 0;

  private final SqlSelect select;
  private final BucketRange range;
  private final Predicate<SqlCall> isAggregate;
  private final List<SqlNode> keys = new ArrayList<>();
  private final List<SqlNode> values = new ArrayList<>();
  private final List<SqlNode> filledValues = new ArrayList<>();

  private GapFilling(SqlSelect select, SqlCall bucket, Predicate<SqlCall> isAggregate) {
    this.isAggregate = isAggregate;
    this.select = select;
    this.range = new BucketRange(bucket, select.getWhere());
  }

  /** The query without the call; any other node as it is. */
  public static SqlCall resolved(SqlCall written, Predicate<SqlCall> isAggregate) {
    SqlNode query = written instanceof SqlOrderBy ordered ? ordered.query : written;
    if (!(query instanceof SqlSelect select) || select.getGroup() == null) {
      return written;
    }
    List<SqlNode> groups = groups(select);
    SqlNode bucket = groups.stream().filter(GapFilling::isBucket).findFirst().orElse(null);
    if (bucket == null) {
      return written;
    }
    SqlCall filled = new GapFilling(select, (SqlCall) bucket, isAggregate).query(groups);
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
        found = named || numbered ? SqlUtil.stripAs(item) : found;
      }
      groups.add(found);
    }
    return groups;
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
      SqlNode shown = Objects.requireNonNull(SqlUtil.stripAs(item).accept(new Outside()));
      SqlIdentifier name = name(item);
      items.add(
          name == null
              ? shown
              : SqlStdOperatorTable.AS.createCall(item.getParserPosition(), shown, name));
    }
    SqlNode having =
        select.getHaving() == null ? null : withItems(select.getHaving()).accept(new Outside());
    SqlSelect filled = select(star()).from(filledRows(inner(groups)), "$rows").build();
    filled.setSelectList(new SqlNodeList(items, select.getSelectList().getParserPosition()));
    filled.setWhere(having);
    filled.setOperand(KEYWORDS, select.getOperandList().get(KEYWORDS));
    return filled;
  }

  /** A condition with the expressions of select items in the place of their names. */
  private SqlNode withItems(SqlNode condition) {
    return Objects.requireNonNull(
        condition.accept(
            new SqlShuttle() {
              @Override
              public @Nullable SqlNode visit(SqlCall call) {
                return isAggregate.test(call) ? call : super.visit(call);
              }

              @Override
              public SqlNode visit(SqlIdentifier name) {
                for (SqlNode item : select.getSelectList()) {
                  if (item.getKind() == SqlKind.AS && name.equalsDeep(name(item), Litmus.IGNORE)) {
                    return CopyingShuttle.copy(SqlUtil.stripAs(item));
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

  /** The existing groups, as a query whose columns are the bucket, the keys, the values. */
  private SqlNode inner(List<SqlNode> groups) {
    SqlParserPos position = select.getParserPosition();
    SqlNodeList columns = new SqlNodeList(position);
    columns.add(range.bucket());
    columns.addAll(keys);
    columns.addAll(values);
    SqlSelect inner = (SqlSelect) select.clone(position);
    inner.setSelectList(columns);
    inner.setHaving(null);
    inner.setOperand(KEYWORDS, SqlNodeList.EMPTY);
    inner.setGroupBy(
        new SqlNodeList(
            groups.stream().map(group -> isBucket(group) ? range.bucket() : group).toList(),
            position));
    return inner;
  }

  /** Each bucket with each key, the values of its group, and the values that fill the gaps. */
  private SqlNode filledRows(SqlNode groups) {
    List<String> keyNames = numbered("$k", keys.size());
    List<String> valueNames = numbered("$v", values.size());
    SelectBuilder all =
        select(Trees.name("$s", "$b"))
            .items(columns("$k", keyNames))
            .items(columns("$i", valueNames))
            .from(range.series());
    if (!keys.isEmpty()) {
      all.from(select(names(keyNames)).distinct().from(Trees.name("$filled")).build(), "$k");
    }
    SqlNode ofGroup =
        and(
            equal(Trees.name("$i", "$b"), Trees.name("$s", "$b")),
            pairwise(Trees::same, columns("$i", keyNames), columns("$k", keyNames)));
    all.leftJoin(as(Trees.name("$filled"), "$i"), ofGroup).where(range.end());
    List<String> columns = new ArrayList<>(List.of("$b"));
    columns.addAll(keyNames);
    columns.addAll(valueNames);
    return select(star())
        .items(aliased(filledValues, numbered("$f", filledValues.size())))
        .from(with("$filled", columns, groups, all.build()), "$rows")
        .build();
  }

  private static SqlNode column(String name, int number, SqlParserPos position) {
    return new SqlIdentifier(name + number, position);
  }

  /** Turns an expression over groups into one over the columns of filled rows. */
  private final class Outside extends SqlShuttle {
    private final FilledValues fill =
        new FilledValues(names(numbered("$k", keys.size())), Trees.name("$b"));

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
        return filled(fill.interpolated(value(call.operand(0)), range.isOfIntegers()), call);
      }
      if (call.getKind() == SqlKind.OVER || call.isA(SqlKind.QUERY)) {
        throw StatementErrors.unsupported(
            call, "a window or query beside " + NAME, "put the query into FROM (...)");
      }
      boolean whole = call.getKind() == SqlKind.FILTER || call.getKind() == SqlKind.WITHIN_GROUP;
      return whole || isAggregate.test(call) ? value(call) : super.visit(call);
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
      SqlNode value = value(argument);
      // The bucket whose value is carried: the last with a value, or the last with rows.
      SqlNode source = fill.lastBucketWith(skipsNulls ? value : value(call("count", star())));
      SqlNode last = fill.last(value);
      SqlNode result =
          filled(
              skipsNulls ? last : when(equal(source, fill.lastBucketWith(value)), last, null),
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

    /** The column of an expression over the filled rows. */
    private SqlNode filled(SqlNode expression, SqlCall call) {
      filledValues.add(expression);
      return column("$f", filledValues.size() - 1, call.getParserPosition());
    }

    private @Nullable SqlNode key(SqlNode node) {
      for (int i = 0; i < keys.size(); i++) {
        if (keys.get(i).equalsDeep(node, Litmus.IGNORE)) {
          return column("$k", i, node.getParserPosition());
        }
      }
      return null;
    }

    /** The column of a value of the groups. */
    private SqlNode value(SqlNode expression) {
      values.add(expression);
      return column("$v", values.size() - 1, expression.getParserPosition());
    }
  }
}
