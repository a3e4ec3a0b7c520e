package io.phenixdb.planner.migration;

import io.phenixdb.parser.expression.GroupsWindow;
import io.phenixdb.planner.binder.expression.ColumnReferences;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWindow;
import org.jspecify.annotations.Nullable;

/**
 * Reports the constructs that gave wrong results for some inputs. A translation would keep the
 * fault, so their definitions get the correction. Stateless.
 */
final class Corrections {
  /** A short year, a week, a day of the week or year, a century, an offset, or exact matching. */
  private static final Pattern RARE_FIELD =
      Pattern.compile("(?i)(?<!Y)Y{1,3}(?!Y)|W|ID|DDD|CC|J|TZH|FX");

  private Corrections() {}

  static void report(Site site) {
    if (fault(site) instanceof String construct) {
      site.doubt(construct);
    }
  }

  private static @Nullable String fault(Site site) {
    if (site.node instanceof SqlWindow window && !window.isRows() && hasOffset(window)) {
      return "a RANGE frame, whose offset was rounded or taken as hours";
    }
    if (PatternRules.takesPattern(site)
        && site.text(1) instanceof String pattern
        && pattern.matches("(?s).*\\{0\\d.*")) {
      return "a regular expression, in which a bound with a leading zero was text";
    }
    if (site.node instanceof SqlIdentifier name
        && isUser(name)
        && !site.trace.context.catalog().access().needsLogin()) {
      return "the name of the user, which was empty in a session without one";
    }
    return switch (site.name) {
      case "TIME_BUCKET_GAPFILL" -> "gap filling, which could take the wrong range";
      case "SIMILAR_ROWS" -> "SIMILAR_ROWS, which missed pairs";
      case "HYBRID_RANK" -> "HYBRID_RANK, which could end after 100 candidates";
      case "COUNTER_DELTA", "COUNTER_RATE" -> "a counter, which took NaN for a reset";
      case "REGR_AVGX", "REGR_AVGY", "REGR_SXY" -> "a regression, which gave NaN for infinity";
      case "DIFFERENCE" -> "DIFFERENCE, which gave 0 for two texts without letters";
      case "OVERLAY" ->
          site.type(0).kind() == TypeKind.VARBINARY
              ? "OVERLAY, which replaced bytes above 127"
              : null;
      case "TIMEZONE" ->
          site.text(0) == null && Casts.isText(site.type(0))
              ? "a computed time zone, which could be one of Java's three-letter names"
              : null;
      case "AVG" ->
          Parameters.isAnyInterval(site.type(0))
              ? "an average of intervals, which was rounded down"
              : null;
      case "FORMAT_TYPE" -> "FORMAT_TYPE, which gave ??? for the OID 0";
      case "_PG_EXPANDARRAY" -> "_pg_expandarray, which gave 0 for NULL";
      case "SUBSTRING_SIMILAR" -> "SUBSTRING with SIMILAR, which took the first of several matches";
      case "TO_DATE", "TO_TIMESTAMP" ->
          site.operands.size() == 2
                  && !(site.text(1) instanceof String format && !RARE_FIELD.matcher(format).find())
              ? "a date format, which could cut a number short or ignore a field"
              : null;
      case "JSON_VALUE" ->
          site.type().kind() == TypeKind.JSON
              ? "JSON_VALUE, which gave a JSON string without its quotes"
              : null;
      case "JSON_QUERY" ->
          site.type().component() != null ? "JSON_QUERY, which took an object for an array" : null;
      case "JSON_POPULATE_RECORD",
          "JSONB_POPULATE_RECORD",
          "JSON_POPULATE_RECORDSET",
          "JSONB_POPULATE_RECORDSET" ->
          site.type(0).row() instanceof RowType row
                  && row.fields().stream().anyMatch(field -> field.type().dimensions() > 1)
              ? "a record from JSON, whose arrays could have elements of unequal lengths"
              : null;
      case "PG_TYPEOF" ->
          site.type(0).component() instanceof DataType element && element.kind() == TypeKind.VARCHAR
              ? "PG_TYPEOF, which could give text[] for an array of VARCHAR"
              : null;
      default -> null;
    };
  }

  private static boolean isUser(SqlIdentifier name) {
    return name.isSimple()
        && ColumnReferences.isFunction(name)
        && name.getSimple().matches("(?i)(\\w+_)?user|current_role");
  }

  private static boolean hasOffset(SqlWindow window) {
    return !(window instanceof GroupsWindow)
        && Stream.of(window.getLowerBound(), window.getUpperBound())
            .anyMatch(SqlCall.class::isInstance);
  }
}
