package io.phenixdb.planner.optimizer.adapter.text;

import static io.phenixdb.planner.optimizer.adapter.text.MatchCall.isCall;
import static io.phenixdb.planner.optimizer.adapter.text.MatchCall.text;

import io.phenixdb.planner.catalog.builtin.SearchFunction;
import io.phenixdb.planner.catalog.builtin.TextFunction;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.index.text.QueryMode;
import io.phenixdb.storage.index.text.TextAnalyzer;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;

/**
 * The search of a full-text index for a condition {@code words @@ query}. The words are a column of
 * the index, the expression that generates it, or {@code to_tsvector} of its columns.
 *
 * @param recheck whether the index may find rows that do not match
 */
record LexemeSearch(MatchCall call, boolean recheck) {
  /** The search for a condition over the fields of the table in the plan, or null. */
  static @Nullable LexemeSearch of(RexNode condition, AccessPath path, PlanLowering lowering) {
    if (!isTextMatch(condition) || !RexUtil.isConstant(Matches.operands(condition).get(1))) {
      return null;
    }
    RexNode words = Matches.operands(condition).getFirst();
    RexNode query = Matches.operands(condition).get(1);
    return lowering.context().catalog().textIndexesOf(path.table().id()).stream()
        .filter(index ->
            index.isOfWordLists()
                ? keeps(index, words, path, lowering)
                : analyzes(index, words, query))
        .min(
            Comparator.comparing((TextIndexDefinition index) -> index.predicate() != null)
                .thenComparing(index -> !index.hasExactLexemes()))
        .map(index ->
            new LexemeSearch(
                new MatchCall(index, QueryMode.LEXEMES, query, false, null, List.of()),
                !index.hasExactLexemes() || !isExact(query) || hasWholeWords(words)))
        .orElse(null);
  }

  private static boolean isTextMatch(RexNode node) {
    String literal =
        isCall(node, SearchFunction.UNTYPED_MATCHES) ? text(Matches.operands(node).get(1)) : null;
    return isCall(node, SearchFunction.TS_MATCHES) || (literal != null && !literal.contains("$"));
  }

  /** Whether the column of an index holds some words. */
  private static boolean keeps(
      TextIndexDefinition index, RexNode words, AccessPath path, PlanLowering lowering) {
    int column = index.columns().getFirst();
    if (index.columns().size() > 1 || words instanceof RexInputRef) {
      return isJoined(words, index.columns()) && index.columns().size() == 1;
    }
    return path.table().columns().get(column).isGenerated()
        && lowering.expression(words).equals(lowering.generated(path.table()).get(column));
  }

  /**
   * Whether an index finds some words in its texts. It also has the parts that whole words lack, by
   * which a negation would exclude too many rows.
   */
  private static boolean analyzes(TextIndexDefinition index, RexNode words, RexNode query) {
    return index.hasAllLexemes()
        && index.language().equalsIgnoreCase(TextAnalyzer.languageOf(configuration(words)))
        && isJoined(Matches.operands(words).getLast(), index.columns())
        && !(hasWholeWords(words) && mayNegate(query));
  }

  /** The configuration of a call of {@code to_tsvector}; empty if it is no constant or no call. */
  private static String configuration(RexNode words) {
    if (!isCall(words, SearchFunction.TO_TSVECTOR)) {
      return "";
    }
    List<RexNode> operands = Matches.operands(words);
    return operands.size() == 1 ? "english" : Objects.toString(text(operands.getFirst()), "");
  }

  private static boolean hasWholeWords(RexNode words) {
    return configuration(words).endsWith(TextAnalyzer.WHOLE_WORDS);
  }

  private static boolean mayNegate(RexNode query) {
    if (isCall(query, SearchFunction.TO_TSQUERY)
        || isCall(query, SearchFunction.AS_TSQUERY)
        || isCall(query, SearchFunction.WEBSEARCH_TO_TSQUERY)) {
      return mayNegate(Matches.operands(query).getLast());
    }
    return text(query) instanceof String literal
        ? literal.contains("!") || literal.contains("-")
        : !isCall(query, SearchFunction.PLAINTO_TSQUERY)
            && !isCall(query, SearchFunction.PHRASETO_TSQUERY);
  }

  /** Whether an expression is some columns, joined as in {@code a || ' ' || b}. */
  private static boolean isJoined(RexNode node, List<Integer> columns) {
    if (columns.size() == 1) {
      return node instanceof RexInputRef column && column.getIndex() == columns.getFirst();
    }
    if (!isCall(node, TextFunction.CONCAT)) {
      return false;
    }
    RexNode before = Matches.operands(node).getFirst();
    int last = columns.size() - 1;
    return isCall(before, TextFunction.CONCAT)
        && " ".equals(text(Matches.operands(before).getLast()))
        && isJoined(Matches.operands(before).getFirst(), columns.subList(0, last))
        && isJoined(Matches.operands(node).getLast(), List.of(columns.get(last)));
  }

  /**
   * Whether the index finds exactly the matches of a query; see {@link
   * io.phenixdb.storage.index.text.IndexQueries}. Weight classes and all but plain phrases need a
   * colon or a phrase operator.
   */
  private static boolean isExact(RexNode query) {
    if (isCall(query, SearchFunction.TO_TSQUERY) || isCall(query, SearchFunction.AS_TSQUERY)) {
      return isExact(Matches.operands(query).getLast());
    }
    String literal = text(query);
    return literal != null
        ? !literal.contains(":") && !literal.contains("<")
        : isCall(query, SearchFunction.PLAINTO_TSQUERY)
            || isCall(query, SearchFunction.PHRASETO_TSQUERY)
            || isCall(query, SearchFunction.WEBSEARCH_TO_TSQUERY);
  }
}
