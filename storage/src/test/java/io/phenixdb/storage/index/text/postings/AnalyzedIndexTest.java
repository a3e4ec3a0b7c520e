package io.phenixdb.storage.index.text.postings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.index.pgm.GraphMemory;
import io.phenixdb.storage.index.text.IndexQueries;
import io.phenixdb.storage.index.text.QueryMode;
import io.phenixdb.storage.index.text.QueryReader;
import io.phenixdb.storage.index.text.QueryText;
import io.phenixdb.storage.index.text.TextAnalyzer;
import io.phenixdb.storage.index.text.TextLanguage;
import io.phenixdb.storage.index.text.TextQuery;
import io.phenixdb.storage.index.text.TextScorer;
import io.phenixdb.storage.index.text.TsMatcher;
import io.phenixdb.storage.index.text.TsQueries;
import io.phenixdb.storage.index.text.TsQuery;
import io.phenixdb.storage.index.text.WordList;
import io.phenixdb.storage.index.text.analysis.Markup;
import io.phenixdb.storage.index.text.analysis.TextOptions;
import io.phenixdb.storage.index.vector.RowFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** An index with marked terms, over seeded random texts with markup and unusual letters. */
@Tag("long")
class AnalyzedIndexTest {
  private static final long SEED = Long.getLong("phenix.test.seed", 1);
  private static final List<String> WORDS =
      List.of(
          "run",
          "running",
          "runs",
          "runway",
          "the",
          "then",
          "office",
          "of\uFB01ce",
          "caf\u00E9",
          "cafe\u0301",
          "cafe",
          "maxRetry",
          "max",
          "retry",
          "\u732B",
          "\u9ED1\u732B\u5728",
          "b",
          "of\u00ADfice",
          "l'\u00E9cole");
  private static final List<String> BETWEEN =
      List.of(
          " ",
          " ",
          " ",
          " ",
          " ",
          "_",
          "-",
          ".",
          "<b>",
          "</b>",
          "<",
          ">",
          "&amp;",
          "&",
          ";",
          "<a b=\"",
          "\">",
          "<!--",
          "-->",
          "<script>",
          "</script>",
          "\0");

  private final Random random = new Random(SEED);

  private String one(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private String text() {
    return IntStream.range(0, random.nextInt(7))
        .mapToObj(_ -> one(WORDS) + one(BETWEEN))
        .collect(Collectors.joining());
  }

  private List<String[]> fill(TextIndex index, int columns) {
    List<String[]> rows = new ArrayList<>();
    for (int row = 0; row < 120; row++) {
      rows.add(Stream.generate(this::text).limit(columns).toArray(String[]::new));
      index.add(row, rows.getLast());
      if (row == 70) {
        var _ = index.frozen();
      }
    }
    return rows;
  }

  private static Map<Long, Double> found(TextIndex index, TextQuery query) {
    TextMatches matches = index.all(query, index.statistics().weights(query), RowFilter.ALL);
    Map<Long, Double> scores = new TreeMap<>();
    for (int i = 0; i < matches.count(); i++) {
      scores.put(matches.rowIds()[i], matches.scores()[i]);
    }
    return scores;
  }

  @ParameterizedTest
  @CsvSource({
    "ENGLISH, 1, true",
    "CJK, 1, true",
    "FRENCH, 1, true",
    "ENGLISH, 2, true",
    "ENGLISH, 1, false"
  })
  void itFindsTheRowsThatToTsvectorMatches(TextLanguage language, int columns, boolean hasOptions) {
    TextAnalyzer analyzer = TextAnalyzer.ofIndex(language, hasOptions ? TextOptions.DEFAULT : null);
    TextIndex index = new TextIndex(analyzer, GraphMemory.HEAP);
    TextAnalyzer lexemes = language.analyzer();
    List<WordList> rows =
        fill(index, columns).stream()
            .map(row -> WordList.of(lexemes, String.join(" ", row)))
            .toList();
    for (int i = 0; i < 60; i++) {
      TsQuery query = TsQueries.withOperators(tsQuery(), lexemes);
      boolean isExact = hasOptions && columns == 1 && !query.text().matches(".*:.*<.*|.*<.*:.*");
      String searched = (isExact ? query : IndexQueries.relaxed(query)).text();
      Set<Long> found =
          found(index, QueryReader.read(new QueryText(QueryMode.LEXEMES, searched), analyzer))
              .keySet();
      for (int row = 0; row < rows.size(); row++) {
        boolean matches = TsMatcher.matches(query, rows.get(row));
        assertEquals(
            matches,
            found.contains((long) row) && (isExact || matches),
            "seed " + SEED + ": " + query.text() + " and " + rows.get(row));
      }
    }
  }

  private String tsQuery() {
    String first = "'" + one(WORDS).replace("'", "''") + "'" + one(List.of("", "", ":*"));
    return first + one(List.of(" & ", " | ", " <-> ", " & !", " | !")) + one(WORDS.subList(0, 14));
  }

  @ParameterizedTest
  @CsvSource({"ENGLISH, false", "ENGLISH, true", "CJK, false", "FRENCH, true"})
  void itGivesTheScoresOfTheTexts(TextLanguage language, boolean allOptions) {
    TextOptions options =
        allOptions ? new TextOptions(true, "then", true, false) : TextOptions.DEFAULT;
    TextAnalyzer analyzer = TextAnalyzer.ofIndex(language, options);
    TextIndex index = new TextIndex(analyzer, GraphMemory.HEAP);
    List<String[]> rows = fill(index, 2);
    for (int i = 0; i < 30; i++) {
      String last = one(WORDS);
      String text =
          one(WORDS)
              + one(List.of("_", "-", " ", "~ +", "* -"))
              + last.substring(0, 1 + random.nextInt(last.length()))
              + one(List.of("*", "*", "~1", ""));
      TextQuery query = QueryReader.read(new QueryText(QueryMode.BOOLEAN, text), analyzer);
      TextScorer scorer = new TextScorer(query, analyzer, index.statistics().weights(query));
      Map<Long, Double> expected = new TreeMap<>();
      for (int row = 0; row < rows.size(); row++) {
        double score = scorer.score(rows.get(row));
        if (score > 0) {
          expected.put((long) row, score);
        }
      }
      assertEquals(expected, found(index, query), "seed " + SEED + ": " + text);
    }
  }

  @Test
  void blankingMarkupKeepsTheOffsetsOfAllOtherCharacters() {
    for (int i = 0; i < 2_000; i++) {
      String text = one(BETWEEN) + text();
      String blanked = Markup.blanked(text);
      assertEquals(text.length(), blanked.length(), text);
      for (int at = 0; at < text.length(); at++) {
        assertTrue(blanked.charAt(at) == ' ' || blanked.charAt(at) == text.charAt(at), text);
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = "TSVECTOR", mode = EnumSource.Mode.EXCLUDE)
  void everyLanguageTakesAListOfStopWords(TextLanguage language) {
    List<String> words = new ArrayList<>();
    TextAnalyzer.ofIndex(language, new TextOptions(true, "Caf\u00E9, xyz", false, true))
        .analyze("cafe qqq XYZ", (word, _, _, _) -> words.add(word));
    assertEquals(1, words.size(), words.toString());
  }
}
