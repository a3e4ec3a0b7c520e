package io.phenixdb.planner.migration;

import io.phenixdb.planner.binder.expression.ColumnReferences;
import io.phenixdb.planner.logical.lookup.UserFunctionNames;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlLibraryOperators;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/**
 * Keeps values that were the same in both dialects. A user's function hid the built-in one, the
 * SQL/JSON functions returned the text of their document, SYSTEM_USER was the session's user, and a
 * date without a year was in the year 1. Stateless.
 */
final class ReleasedValues {
  private static final List<String> QUERY_DEFAULTS = List.of("WITHOUT_ARRAY", "NULL", "NULL");

  /** The fields of a format that give a year, or that cannot follow a Gregorian one. */
  private static final Pattern YEAR = Pattern.compile("(?<!D|DA)Y|J|CC|IW|ID|^FX");

  private ReleasedValues() {}

  /** A bound text has the schema of such a function already. */
  static void ownFunctions(Site site) {
    if (site.bare instanceof SqlCall call
        && UserFunctionNames.find(call, site.trace.context) instanceof FunctionDefinition own
        && UserFunctionNames.mayBeBuiltIn(call, site.trace.context)) {
      site.edit(
          call,
          each ->
              UserFunctionNames.renamed(
                  (SqlCall) each, List.of(own.name().schema(), own.name().name())));
    }
  }

  static void rewrite(Site site) {
    if (site.node instanceof SqlIdentifier name
        && name.isSimple()
        && ColumnReferences.isFunction(name)
        && name.getSimple().equalsIgnoreCase("system_user")) {
      site.edit(name, _ -> new SqlIdentifier("session_user", name.getParserPosition()));
    } else if (site.name.equals("JSON_VALUE") && site.type().isCharacter()) {
      site.edit(
          site.node,
          each ->
              Trees.call(
                  "coalesce",
                  safeCast(path("json_path_scalar", site, each), Trees.type(site.type())),
                  each));
    } else if ((site.name.equals("TO_DATE") || site.name.equals("TO_TIMESTAMP"))
        && site.text(1) instanceof String format
        && !YEAR.matcher(format.replaceAll("\"[^\"]*\"", "").toUpperCase(Locale.ROOT)).find()) {
      site.edit(
          site.operands.get(0),
          each -> Trees.apply(SqlStdOperatorTable.CONCAT, Trees.text("0001 "), each));
      site.edit(site.operands.get(1), _ -> Trees.text("YYYY " + format));
    }
  }

  /** JSON_QUERY as the text that the document has, or that the wrapper makes of it. */
  static SqlNode query(Site site, SqlNode call) {
    List<SqlNode> operands = ((SqlCall) call).getOperandList();
    List<String> words = new ArrayList<>(QUERY_DEFAULTS);
    for (int i = 2; i < operands.size(); i++) {
      if (operands.get(i) instanceof SqlLiteral literal
          && literal.getValue() instanceof Enum<?> word) {
        words.set(i - 2, word.name());
      }
    }
    List<SqlNode> arguments =
        new ArrayList<>(List.of(Trees.cast(document(call), DataType.VARCHAR), operands.get(1)));
    words.forEach(word -> arguments.add(Trees.text(word)));
    SqlNode text =
        words.equals(QUERY_DEFAULTS)
            ? Trees.cast(path("json_path_value", site, call), DataType.VARCHAR)
            : Trees.call("json_query_clauses", arguments);
    return operands.getLast() instanceof SqlDataTypeSpec type ? safeCast(text, type) : text;
  }

  /** Another function of the document and the path of a call. */
  private static SqlNode path(String function, Site site, SqlNode call) {
    boolean json = site.type(document(site.node)).kind() == TypeKind.JSON;
    return Trees.call(
        function,
        json ? document(call) : safeCast(document(call), Trees.type(DataType.JSON)),
        ((SqlCall) call).operand(1));
  }

  private static SqlNode document(SqlNode call) {
    SqlNode first = ((SqlCall) call).operand(0);
    return first.getKind() == SqlKind.JSON_VALUE_EXPRESSION ? ((SqlCall) first).operand(0) : first;
  }

  private static SqlNode safeCast(SqlNode value, SqlDataTypeSpec type) {
    return Trees.apply(SqlLibraryOperators.SAFE_CAST, value, type);
  }
}
