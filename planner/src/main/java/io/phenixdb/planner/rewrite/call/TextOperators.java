package io.phenixdb.planner.rewrite.call;

import io.phenixdb.parser.expression.FunctionOperator;
import io.phenixdb.parser.type.SearchTypeNameSpec;
import io.phenixdb.planner.builtin.SearchFunction;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * PostgreSQL's operators and casts for the words of a text and for queries, which are texts here.
 * {@code @@} and {@code ||} are told from those of JSON and of texts by the functions and casts
 * beside them. Stateless.
 */
public final class TextOperators {
  private static final String AS_WORDS = "$as_tsvector";
  private static final String AS_QUERY = "$as_tsquery";
  private static final String JOINED = "$ts_joined";
  private static final String EITHER = "$ts_either";
  private static final Set<String> QUERIES = names(SearchFunction::givesQuery);
  private static final Set<String> WORDS = names(SearchFunction::givesWords);

  private TextOperators() {}

  private static Set<String> names(Predicate<SearchFunction> filter) {
    return Arrays.stream(SearchFunction.values())
        .filter(filter)
        .flatMap(function -> function.declaration().names().stream())
        .map(name -> name.toLowerCase(Locale.ROOT))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** The function that a cast or an operator stands for, or null where it is not about words. */
  public static @Nullable SqlCall of(SqlCall call) {
    SqlParserPos position = call.getParserPosition();
    if (call.getKind() == SqlKind.CAST
        && call.operand(1) instanceof SqlDataTypeSpec target
        && target.getTypeNameSpec() instanceof SearchTypeNameSpec type) {
      return FunctionOperator.call(
          type.isQuery() ? AS_QUERY : AS_WORDS, position, call.getOperandList().subList(0, 1));
    }
    String function =
        switch (name(call)) {
          case "||" ->
              has(call, TextOperators::isWords) ? JOINED : isOfQueries(call) ? EITHER : null;
          case "arrays_overlap" -> has(call, TextOperators::isQuery) ? "tsquery_and" : null;
          case "<->" -> has(call, TextOperators::isQuery) ? "tsquery_phrase" : null;
          case "length" -> has(call, TextOperators::isWords) ? "$ts_length" : null;
          default -> null;
        };
    return function == null
        ? null
        : FunctionOperator.call(function, position, call.getOperandList());
  }

  private static boolean has(SqlCall call, Predicate<SqlNode> operand) {
    return call.getOperandList().stream().anyMatch(operand);
  }

  /** A string literal beside a query is a query too. */
  private static boolean isOfQueries(SqlCall call) {
    return has(call, TextOperators::isQuery)
        && !has(call, operand -> !isQuery(operand) && !(operand instanceof SqlCharStringLiteral));
  }

  static boolean isOne(SqlNode first, SqlNode second) {
    return isWords(first) || isWords(second) || isQuery(first) || isQuery(second);
  }

  private static boolean isWords(SqlNode node) {
    return WORDS.contains(name(node));
  }

  /** Whether an expression makes a query. */
  public static boolean isQuery(SqlNode node) {
    return QUERIES.contains(name(node));
  }

  private static String name(SqlNode node) {
    return node instanceof SqlCall call
        ? call.getOperator().getName().toLowerCase(Locale.ROOT)
        : "";
  }

  /** {@code @@}; the query may stand on either side. */
  public static SqlCall matches(SqlParserPos position, SqlNode first, SqlNode second) {
    boolean turned = isWords(second) || isQuery(first);
    return FunctionOperator.call(
        "$ts_matches", position, turned ? List.of(second, first) : List.of(first, second));
  }
}
