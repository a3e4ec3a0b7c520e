package io.phenixdb.storage.index.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TsQueryTest {
  private static final TextAnalyzer ENGLISH = TextLanguage.ENGLISH.analyzer();
  private static final List<String> TEXTS =
      List.of("a cat", "cats, the dogs", "x12 dog", "dog cat dog x1", "");

  private static String pick(Random random, String... parts) {
    return parts[random.nextInt(parts.length)];
  }

  private static String expression(Random random, int depth) {
    return switch (depth == 0 ? 0 : random.nextInt(4)) {
      case 0 -> pick(random, "cat", "dogs", "dog", "the", "x1:*", "cat:A", "dog:D", "'cat dog'");
      case 1 -> "!" + expression(random, depth - 1);
      default ->
          "("
              + expression(random, depth - 1)
              + pick(random, "&", "|", "<->", "<2>", "<0>")
              + expression(random, depth - 1)
              + ")";
    };
  }

  private static List<TsQuery> queries() {
    Random random = new Random(6);
    List<TsQuery> queries = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      queries.add(TsQueries.withOperators(expression(random, 3), ENGLISH));
      String typed =
          Stream.generate(
                  () -> pick(random, "cat ", "dogs", "the ", "\"", "-", " or ", "(", "x12 "))
              .limit(random.nextInt(7))
              .collect(Collectors.joining());
      queries.add(TsQueries.web(typed, ENGLISH));
      queries.add(i % 2 == 0 ? TsQueries.plain(typed, ENGLISH) : TsQueries.phrase(typed, ENGLISH));
    }
    return queries;
  }

  @Test
  void aQueryAsTextMeansTheSame() {
    List<WordList> texts = TEXTS.stream().map(text -> WordList.of(ENGLISH, text)).toList();
    for (TsQuery query : queries()) {
      TsQuery again = TsQueries.read(query.text());
      assertEquals(query.text(), again.text());
      texts.forEach(words ->
          assertEquals(
              TsMatcher.matches(query, words), TsMatcher.matches(again, words), query.text()));
    }
  }

  @Test
  void anIndexFindsEveryMatchAndForExactQueriesNothingElse() {
    for (TsQuery query : queries()) {
      TextQuery searched = IndexQueries.of(query);
      TextScorer index = new TextScorer(searched, ENGLISH, QueryWeights.plain(searched));
      for (String text : TEXTS) {
        boolean matches = TsMatcher.matches(query, WordList.of(ENGLISH, text));
        assertTrue(
            index.matches(text) ? matches || !IndexQueries.isExact(query) : !matches,
            query.text() + " in " + text);
      }
    }
  }
}
