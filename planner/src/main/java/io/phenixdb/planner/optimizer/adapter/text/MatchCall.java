package io.phenixdb.planner.optimizer.adapter.text;

import io.phenixdb.planner.catalog.builtin.SearchFunction;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.index.text.QueryMode;
import io.phenixdb.storage.index.text.TextLanguage;
import java.math.BigDecimal;
import java.util.List;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.jspecify.annotations.Nullable;

/**
 * {@code MATCH ... AGAINST} over the columns of an access path, with a query that is the same for
 * all rows.
 *
 * @param query constant
 * @param synonyms constant; null for none
 */
record MatchCall(
    TextIndexDefinition index,
    QueryMode mode,
    RexNode query,
    boolean typos,
    @Nullable RexNode synonyms) {

  /** The call that an expression is, or null. */
  static @Nullable MatchCall of(RexNode node, AccessPath path, Catalog catalog) {
    if (!(node instanceof RexCall call)
        || !isScore(call)
        || !RexUtil.isConstant(call.getOperands().get(2))
        || !RexUtil.isConstant(call.getOperands().get(4))) {
      return null;
    }
    BigDecimal id = number(call.getOperands().get(0));
    for (TextIndexDefinition index : catalog.textIndexesOf(path.table().id())) {
      if (id != null && index.id() == id.longValue()) {
        String mode = ((RexLiteral) call.getOperands().get(1)).getValueAs(String.class);
        RexNode synonyms = call.getOperands().get(4);
        return new MatchCall(
            index,
            QueryMode.valueOf(mode),
            call.getOperands().get(2),
            call.getOperands().get(3).isAlwaysTrue(),
            "".equals(text(synonyms)) ? null : synonyms);
      }
    }
    return null;
  }

  /** Whether a call is the score of a MATCH. */
  static boolean isScore(RexCall call) {
    return isCall(call, SearchFunction.MATCH_SCORE);
  }

  private static boolean isCall(RexNode node, SearchFunction function) {
    return BuiltinOperator.functionOf(node) == function;
  }

  /**
   * Whether the index finds exactly the matches of a query; see {@link
   * io.phenixdb.storage.index.text.IndexQueries}. Weight classes and all but plain phrases need a
   * colon or a phrase operator.
   */
  private static boolean isExact(RexNode query) {
    if (isCall(query, SearchFunction.TO_TSQUERY) || isCall(query, SearchFunction.AS_TSQUERY)) {
      return isExact(((RexCall) query).getOperands().getLast());
    }
    String literal = text(query);
    return literal != null
        ? !literal.contains(":") && !literal.contains("<")
        : isCall(query, SearchFunction.PLAINTO_TSQUERY)
            || isCall(query, SearchFunction.PHRASETO_TSQUERY)
            || isCall(query, SearchFunction.WEBSEARCH_TO_TSQUERY);
  }

  private static boolean isTextMatch(RexNode node) {
    String literal =
        isCall(node, SearchFunction.UNTYPED_MATCHES)
            ? text(((RexCall) node).getOperands().get(1))
            : null;
    return isCall(node, SearchFunction.TS_MATCHES) || (literal != null && !literal.contains("$"));
  }

  /**
   * {@code to_tsvector('english', column) @@ query} with an index in that language, {@code
   * column @@ query} with one over its lists of words, or null.
   *
   * @param node over the fields of the table in the plan
   */
  private static @Nullable MatchCall ofWords(RexNode node, AccessPath path, Catalog catalog) {
    if (!isTextMatch(node)) {
      return null;
    }
    RexNode words = ((RexCall) node).getOperands().get(0);
    RexNode query = ((RexCall) node).getOperands().get(1);
    if (!RexUtil.isConstant(query)) {
      return null;
    }
    RexNode searched = words;
    String language = TextLanguage.TSVECTOR.title();
    if (isCall(words, SearchFunction.TO_TSVECTOR)) {
      List<RexNode> operands = ((RexCall) words).getOperands();
      searched = operands.getLast();
      language = operands.size() == 1 ? "english" : text(operands.getFirst());
    }
    for (TextIndexDefinition index : catalog.textIndexesOf(path.table().id())) {
      if (searched instanceof RexInputRef column
          && index.columns().equals(List.of(AccessPath.column(path.table(), column.getIndex())))
          && index.language().equalsIgnoreCase(language)) {
        return new MatchCall(index, QueryMode.LEXEMES, query, false, null);
      }
    }
    return null;
  }

  private static @Nullable String text(RexNode node) {
    RexNode value = node.getKind() == SqlKind.CAST ? ((RexCall) node).getOperands().get(0) : node;
    return value instanceof RexLiteral literal && SqlTypeUtil.inCharFamily(value.getType())
        ? literal.getValueAs(String.class)
        : null;
  }

  /** The value of a finite literal; null for anything else. */
  static @Nullable BigDecimal number(RexNode node) {
    RexNode value = node.getKind() == SqlKind.CAST ? ((RexCall) node).getOperands().get(0) : node;
    return value instanceof RexLiteral literal
            && literal.getValue() instanceof Number number
            && Double.isFinite(number.doubleValue())
        ? literal.getValueAs(BigDecimal.class)
        : null;
  }

  /**
   * The search for a condition with {@code @@}.
   *
   * @param recheck whether the index may find rows that do not match
   */
  record Lexemes(MatchCall call, boolean recheck) {
    static @Nullable Lexemes of(RexNode condition, AccessPath path, Catalog catalog) {
      MatchCall words = ofWords(condition, path, catalog);
      return words == null ? null : new Lexemes(words, !isExact(words.query()));
    }
  }
}
