package io.phenixdb.planner.migration;

import io.phenixdb.parser.expression.MatchFunction;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.index.text.TextAnalyzer;
import io.phenixdb.storage.index.text.TextLanguage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/**
 * Keeps the words and headlines of text search. A word with an apostrophe had no parts. Stateless.
 */
final class SearchRules {
  /** The functions that analyze a document, with their number of arguments without a language. */
  private static final Map<String, Integer> ANALYZING =
      Map.of(
          "TO_TSVECTOR", 1,
          "JSON_TO_TSVECTOR", 2,
          "JSONB_TO_TSVECTOR", 2,
          "TS_HEADLINE", 2,
          "TS_EXCERPT", 2);

  private SearchRules() {}

  static void rewrite(Site site) {
    if (ANALYZING.get(site.name) instanceof Integer others) {
      keepWordsWhole(site, hasLanguage(site, others));
      if (site.name.equals("TS_HEADLINE") && site.has(Semantics.STANDARD)) {
        site.rename("ts_excerpt");
      }
    } else if (site.name.equals("JSON_PATH_MATCHED")) {
      matchWholeWords(site);
    } else if (site.node instanceof SqlCall call && call.getOperator() instanceof MatchFunction) {
      site.doubt("MATCH, which now also finds the parts of a word with an apostrophe");
    }
  }

  /** A headline with three arguments has either a language or options. */
  private static boolean hasLanguage(Site site, int others) {
    if (site.name.startsWith("TS_") && site.operands.size() == 3) {
      return site.text(0) instanceof String first
          ? TextLanguage.isOne(first)
          : site.type(2).equals(DataType.TSQUERY);
    }
    return site.operands.size() > others;
  }

  private static void keepWordsWhole(Site site, boolean hasLanguage) {
    if (!hasLanguage) {
      site.edit(
          site.node,
          each -> {
            List<SqlNode> arguments = new ArrayList<>(Site.children(each));
            arguments.addFirst(Trees.text("english" + TextAnalyzer.WHOLE_WORDS));
            return Trees.apply(((SqlCall) each).getOperator(), arguments.toArray(SqlNode[]::new));
          });
    } else if (site.text(0) instanceof String language) {
      site.edit(site.operands.getFirst(), _ -> Trees.text(language + TextAnalyzer.WHOLE_WORDS));
    } else {
      site.edit(
          site.operands.getFirst(),
          each ->
              Trees.apply(SqlStdOperatorTable.CONCAT, each, Trees.text(TextAnalyzer.WHOLE_WORDS)));
    }
  }

  /** {@code @@} analyzes a string that is no list of words, unless the other is a JSON path. */
  private static void matchWholeWords(Site site) {
    int document = site.type(0).equals(DataType.TSQUERY) ? 1 : 0;
    boolean isPlain = site.type(document).isCharacter() || (document == 0 && site.text(0) != null);
    if (isPlain
        && !site.type(1).equals(DataType.TSVECTOR)
        && !(site.text(1) instanceof String path && path.contains("$"))
        && !hasIndexOfWordLists(site, site.operands.get(document))) {
      site.edit(
          site.node,
          each ->
              Trees.call(
                  "standard_matches",
                  document == 0 ? Site.children(each) : Site.children(each).reversed()));
    }
  }

  /** Before release 0.5.0, a {@code tsvector} column was a string. */
  private static boolean hasIndexOfWordLists(Site site, SqlNode column) {
    Catalog catalog = site.trace.context.catalog();
    return site.trace.names.parts.getOrDefault(column.getParserPosition(), Set.of()).stream()
        .anyMatch(part ->
            catalog.table(part.column().objectId()) instanceof TableDefinition table
                && catalog.textIndexesOf(table.id()).stream()
                    .anyMatch(index ->
                        index.isOfWordLists()
                            && index
                                .columns()
                                .contains(table.columnOrdinal(part.column().name()))));
  }
}
