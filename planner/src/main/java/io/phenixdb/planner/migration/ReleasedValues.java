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
 * Keeps the values of single functions. A user's function hid the built-in one, the SQL/JSON
 * functions returned the text of their document, SYSTEM_USER was the session's user, a date without
 * a year was in the year 1, and the name of a sequence had the schema main. Stateless.
 */
final class ReleasedValues {
  private static final List<String> QUERY_DEFAULTS = List.of("WITHOUT_ARRAY", "NULL", "NULL");

  /** The fields of a format that give a year, or that cannot follow a Gregorian one. */
  private static final Pattern YEAR = Pattern.compile("(?<!D|DA)Y|J|CC|IW|ID|^FX");

  private static final String QUOTED = "\"[^\"]*\"";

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
    } else if (site.name.matches("TO_DATE|TO_TIMESTAMP") && site.operands.size() == 2) {
      firstYear(site);
    } else if (site.name.equals("PG_GET_SERIAL_SEQUENCE") && site.has(Semantics.STANDARD)) {
      site.wrap(site.node, "regexp_replace", Trees.text("^public[.]"), Trees.text("main."));
    }
  }

  /** Gives the year 1 to a text whose format has no year. */
  private static void firstYear(Site site) {
    SqlNode input = site.operands.get(0);
    if (!(site.text(1) instanceof String format)) {
      site.edit(site.node, each -> firstYearIfMissing((SqlCall) each));
    } else if (!YEAR.matcher(format.replaceAll(QUOTED, "").toUpperCase(Locale.ROOT)).find()) {
      site.edit(input, each -> prefixed("0001 ", each));
      site.edit(site.operands.get(1), _ -> Trees.text("YYYY " + format));
    }
  }

  private static SqlNode firstYearIfMissing(SqlCall call) {
    SqlNode format = call.operand(1);
    SqlNode fields =
        Trees.call("regexp_replace", format, Trees.text(QUOTED), Trees.text(""), Trees.text("g"));
    return Trees.when(
        Trees.call("regexp_like", fields, Trees.text(YEAR.pattern()), Trees.text("i")),
        call,
        Trees.apply(
            call.getOperator(), prefixed("0001 ", call.operand(0)), prefixed("YYYY ", format)));
  }

  private static SqlNode prefixed(String prefix, SqlNode text) {
    return Trees.apply(SqlStdOperatorTable.CONCAT, Trees.text(prefix), text);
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
