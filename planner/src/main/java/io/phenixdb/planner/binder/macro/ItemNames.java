package io.phenixdb.planner.binder.macro;

import io.phenixdb.parser.expression.ArraySlice;
import io.phenixdb.parser.expression.FunctionOperator;
import io.phenixdb.parser.expression.MatchFunction;
import io.phenixdb.parser.expression.QuantifiedPattern;
import io.phenixdb.planner.syntax.ResolvedTypeName;
import java.util.Locale;
import java.util.regex.Pattern;
import org.apache.calcite.sql.SqlBasicTypeNameSpec;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCollectionTypeNameSpec;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlUnknownLiteral;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/**
 * Names the items of a select list that have no alias as PostgreSQL does, so that {@code SELECT max
 * FROM (SELECT max(x) FROM t)} finds its column. Stateless.
 */
public final class ItemNames {
  private static final Pattern NUMBERED = Pattern.compile("\\$\\d+");

  private ItemNames() {}

  /** The name of an item: its alias, or that of its column, function or type; else null. */
  public static @Nullable String of(SqlNode item) {
    if (item.getKind() == SqlKind.AS) {
      return ((SqlCall) item).<SqlIdentifier>operand(1).getSimple();
    }
    String name = name(item);
    return name == null ? typeName(item) : name;
  }

  /** Gives the items their names as aliases, before an expansion replaces their expressions. */
  public static void resolve(SqlSelect select) {
    select
        .getSelectList()
        .replaceAll(item ->
            item instanceof SqlIdentifier
                    || item.getKind() == SqlKind.AS
                    || !(of(item) instanceof String name)
                ? item
                : SqlStdOperatorTable.AS.createCall(
                    item.getParserPosition(),
                    item,
                    new SqlIdentifier(name, item.getParserPosition())));
  }

  private static @Nullable String name(@Nullable SqlNode item) {
    return switch (item) {
      // A parameter such as $1 gives no name.
      case SqlIdentifier name
          when name.isSimple() && NUMBERED.matcher(name.getSimple()).matches() ->
          null;
      case SqlIdentifier name when !name.isStar() -> name.names.getLast();
      case SqlCase choice -> {
        String result = name(choice.getElseOperand());
        yield result == null ? "case" : result;
      }
      case SqlSelect subquery when subquery.getSelectList().size() == 1 -> {
        SqlNode only = subquery.getSelectList().get(0);
        yield only.getKind() == SqlKind.AS
            ? ((SqlIdentifier) ((SqlCall) only).operand(1)).getSimple()
            : name(only);
      }
      case SqlCall call -> name(call);
      case null, default -> null;
    };
  }

  private static @Nullable String name(SqlCall call) {
    return switch (call.getKind()) {
      case CAST, OVER, FILTER, WITHIN_GROUP, IGNORE_NULLS, RESPECT_NULLS ->
          name((SqlNode) call.operand(0));
      case ITEM -> name((SqlNode) call.operand(0));
      case DOT -> name((SqlNode) call.operand(1));
      case EXISTS -> "exists";
      case ARRAY_VALUE_CONSTRUCTOR, ARRAY_QUERY_CONSTRUCTOR -> "array";
      case ROW -> "row";
      case OVERLAPS -> "overlaps";
      default -> {
        String function = call.getOperator().getName().toLowerCase(Locale.ROOT);
        if (call.getOperator() instanceof MatchFunction) {
          yield "match";
        }
        if (function.equals(ArraySlice.FUNCTION)) {
          yield name((SqlNode) call.operand(0));
        }
        yield call.getOperator() instanceof SqlFunction
                && !function.equals(QuantifiedPattern.FUNCTION)
                && !FunctionOperator.isSymbol(function)
            ? function.replaceFirst("^\\$", "")
            : null;
      }
    };
  }

  /** The type of a literal with a type, or of a cast: the name where there is no better one. */
  private static @Nullable String typeName(SqlNode item) {
    if (item instanceof SqlUnknownLiteral moment) {
      return moment.tag.toLowerCase(Locale.ROOT);
    }
    if (item instanceof SqlLiteral literal) {
      return switch (literal.getTypeName()) {
        case BOOLEAN -> "bool";
        default -> SqlTypeName.INTERVAL_TYPES.contains(literal.getTypeName()) ? "interval" : null;
      };
    }
    return item.getKind() == SqlKind.CAST
            && ((SqlCall) item).operand(1) instanceof SqlDataTypeSpec target
            && !(target.getTypeNameSpec() instanceof ResolvedTypeName)
        ? typeName(target.getTypeNameSpec())
        : null;
  }

  /** PostgreSQL's own name of a type. */
  private static String typeName(SqlTypeNameSpec type) {
    if (type instanceof SqlCollectionTypeNameSpec array) {
      return typeName(array.getElementTypeName());
    }
    String name = type.getTypeName().names.getLast().toLowerCase(Locale.ROOT);
    return switch (name) {
      case "boolean" -> "bool";
      case "smallint" -> "int2";
      case "integer" -> "int4";
      case "bigint" -> "int8";
      case "real" -> "float4";
      case "double", "float" -> "float8";
      case "decimal" -> "numeric";
      case "char" -> "bpchar";
      case "varchar" -> isLimited(type) ? name : "text";
      case "varbinary", "binary" -> "bytea";
      case "timestamp_tz", "timestamp_with_local_time_zone" -> "timestamptz";
      case "time_tz" -> "timetz";
      default -> name;
    };
  }

  private static boolean isLimited(SqlTypeNameSpec type) {
    return type instanceof SqlBasicTypeNameSpec basic && basic.getPrecision() >= 0;
  }
}
