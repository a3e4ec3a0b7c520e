package io.phenixdb.storage.index.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Words that are found in spite of typing errors, and by their synonyms. */
class VariantsTest {
  private static final TextAnalyzer ENGLISH = TextLanguage.ENGLISH.analyzer();
  private static final String SYNONYMS =
      "car, automobile; nyc, New York\nbank, shore; bank, lender";

  private static double score(QueryText query, String text) {
    TextQuery read = QueryReader.read(query, ENGLISH);
    return new TextScorer(read, ENGLISH, QueryWeights.plain(read)).score(text);
  }

  @ParameterizedTest
  @CsvSource({
    "NATURAL, true, recieved, we receive it, true",
    "NATURAL, false, recieved, we receive it, false",
    "NATURAL, true, cot, a cat, false",
    "NATURAL, true, hoose, a house, true",
    "NATURAL, true, hoozes, a house, false",
    "NATURAL, true, elefantt, an elephant, false",
    "NATURAL, true, kangarrooo, a kangaroo, true",
    "NATURAL, true, 40404, error 40405, false",
    "BOOLEAN, true, +hoose -gardan, a house with a garden, false",
    "BOOLEAN, false, hoose~, a house, true",
    "BOOLEAN, false, cot~1, a cat, true",
    "BOOLEAN, false, dot~1, a cat, false",
    "BOOLEAN, false, dot~9, a cat, true",
    "BOOLEAN, true, hoose~0, a house, false",
    "BOOLEAN, true, \"black hoose\", a black house, false",
  })
  void typingErrorsAreAllowedByTheLengthOfAWord(
      QueryMode mode, boolean typos, String query, String text, boolean found) {
    assertEquals(found, score(new QueryText(mode, query, typos, ""), text) > 0);
  }

  @Test
  void theWordItselfCountsMoreThanOneThatIsLikeIt() {
    QueryText query = new QueryText(QueryMode.NATURAL, "horse", true, "");
    assertTrue(score(query, "a horse") > score(query, "a house"));
  }

  @ParameterizedTest
  @CsvSource({
    "NATURAL, cars, two automobiles, true",
    "NATURAL, flights to NYC, in New York, true",
    "NATURAL, NYC, York is new, false",
    "NATURAL, living in new york, NYC, true",
    "NATURAL, york is new, NYC, false",
    "NATURAL, bank, a lender, true",
    "NATURAL, shore, a lender, false",
    "BOOLEAN, +\"new york\" +car, an automobile in NYC, true",
    "BOOLEAN, red -car, a red automobile, false",
  })
  void synonymsAreFoundForEachOther(QueryMode mode, String query, String text, boolean found) {
    assertEquals(found, score(new QueryText(mode, query, false, SYNONYMS), text) > 0);
  }

  @Test
  void synonymsCountAsOneWord() {
    QueryText query = new QueryText(QueryMode.NATURAL, "car automobile", false, SYNONYMS);
    assertEquals(
        score(new QueryText(QueryMode.NATURAL, "car"), "car car"), score(query, "car automobile"));
  }

  @Test
  void everyTextOfSynonymsHasAMeaning() {
    Random random = new Random(8);
    String[] parts = {",", ";", "\n", " ", "the", "cat", "dog", "\"", "東", "\uD83D"};
    for (int i = 0; i < 1_000; i++) {
      String synonyms =
          random.ints(12, 0, parts.length).mapToObj(at -> parts[at]).collect(Collectors.joining());
      QueryMode mode = random.nextBoolean() ? QueryMode.NATURAL : QueryMode.BOOLEAN;
      assertTrue(score(new QueryText(mode, "cat dog", true, synonyms), "a cat") > 0, synonyms);
    }
  }

  @Test
  void misspeltWordsAndSynonymsAreBounded() {
    String many =
        IntStream.rangeClosed(0, Math.max(QueryWords.MOST_MISTYPED, Synonyms.MOST_ALIKE))
            .mapToObj(i -> "word" + (char) ('a' + i / 10) + (char) ('a' + i % 10) + "x")
            .collect(Collectors.joining(", "));
    for (QueryText query :
        List.of(
            new QueryText(QueryMode.NATURAL, many, true, ""),
            new QueryText(QueryMode.NATURAL, "wordaax", false, many))) {
      assertEquals(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          assertThrows(DatabaseException.class, () -> score(query, "")).state());
    }
  }

  @Test
  void spellingsAreThoseWithinTheDistance() {
    Random random = new Random(9);
    for (int i = 0; i < 100; i++) {
      String word = word(random);
      int edits = 1 + random.nextInt(2);
      Spellings spellings = new Spellings(new TextQuery.Variants(List.of(word), edits));
      for (int j = 0; j < 100; j++) {
        String other = word(random);
        assertEquals(distance(word, other) <= edits, spellings.has(other), word + " " + other);
      }
    }
  }

  private static String word(Random random) {
    return random
        .ints(1 + random.nextInt(6), 0, 3)
        .mapToObj(at -> "aö東".substring(at, at + 1))
        .collect(Collectors.joining());
  }

  /** The textbook's table, with two neighbours exchanged as one edit. */
  private static int distance(String a, String b) {
    int[][] d = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      for (int j = 0; j <= b.length(); j++) {
        if (i == 0 || j == 0) {
          d[i][j] = i + j;
          continue;
        }
        int changed = d[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        d[i][j] = Math.min(changed, 1 + Math.min(d[i - 1][j], d[i][j - 1]));
        if (i > 1
            && j > 1
            && a.charAt(i - 1) == b.charAt(j - 2)
            && a.charAt(i - 2) == b.charAt(j - 1)) {
          d[i][j] = Math.min(d[i][j], d[i - 2][j - 2] + 1);
        }
      }
    }
    return d[a.length()][b.length()];
  }
}
