package io.phenixdb.storage.index.text.postings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.index.pgm.GraphMemory;
import io.phenixdb.storage.index.text.QueryMode;
import io.phenixdb.storage.index.text.QueryReader;
import io.phenixdb.storage.index.text.QueryText;
import io.phenixdb.storage.index.text.QueryWeights;
import io.phenixdb.storage.index.text.Spellings;
import io.phenixdb.storage.index.text.TextLanguage;
import io.phenixdb.storage.index.text.TextQuery;
import io.phenixdb.storage.index.vector.RowFilter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What passes over blocks of lists and of dictionaries finds what reading all of them finds. */
class SkippingSearchTest {
  private static final int ROWS = 30_000;
  private static final TextIndex INDEX =
      new TextIndex(TextLanguage.SIMPLE.analyzer(), GraphMemory.HEAP);

  /** The first ones are in most texts, several times. */
  private static String word(Random random) {
    int rank = (int) Math.pow(20_000, random.nextDouble());
    return Integer.toString(rank, 6).replace('0', 'ö').replace('1', 'a');
  }

  private static String text(Random random, int words) {
    return IntStream.range(0, words).mapToObj(i -> word(random)).collect(Collectors.joining(" "));
  }

  @BeforeAll
  static void fill() {
    Random random = new Random(1);
    for (int row = 0; row < ROWS; row++) {
      String text = text(random, random.nextInt(random.nextInt(100) == 0 ? 300 : 12));
      INDEX.add(row, random.nextInt(3_000) == 0 ? text + " a".repeat(200) : text);
      if (row == 20_000 || row == ROWS - 500) {
        INDEX.frozen();
      }
    }
  }

  private record Hit(long rowId, double score) {}

  private static List<Hit> hits(TextMatches matches) {
    return IntStream.range(0, matches.count())
        .mapToObj(i -> new Hit(matches.rowIds()[i], matches.scores()[i]))
        .toList();
  }

  @Test
  void theBestAreThoseOfAllThatMatch() {
    Random random = new Random(2);
    for (int i = 0; i < 400; i++) {
      // Every other query has only rare words.
      int shortest = i % 2 * 3;
      String words =
          Stream.generate(() -> word(random))
              .filter(word -> word.length() >= shortest)
              .limit(1 + random.nextInt(8))
              .collect(Collectors.joining(" "));
      TextQuery query = QueryReader.read(new QueryText(QueryMode.NATURAL, words), INDEX.analyzer());
      QueryWeights weights = INDEX.statistics().weights(query);
      int every = 1 << 2 * random.nextInt(4);
      RowFilter filter = rowId -> rowId % every == 0;
      int limit = 1 + random.nextInt(30);
      assertEquals(
          hits(INDEX.all(query, weights, filter)).stream()
              .sorted(
                  Comparator.comparingDouble((Hit hit) -> -hit.score()).thenComparing(Hit::rowId))
              .limit(limit)
              .toList(),
          hits(INDEX.best(query, weights, limit, filter)),
          words);
    }
  }

  @Test
  void fewRowsHaveTheMatchesAndCountsThatAFilterFinds() {
    Random random = new Random(4);
    for (int i = 0; i < 100; i++) {
      int first = random.nextInt(-10, ROWS);
      Set<Long> rows =
          random
              .longs(
                  random.nextInt(600), first, first + 1L + random.nextInt(i % 2 == 0 ? 900 : ROWS))
              .boxed()
              .collect(Collectors.toSet());
      long[] ids = rows.stream().mapToLong(Long::longValue).toArray();
      String words = text(random, 1 + random.nextInt(8));
      TextQuery query = QueryReader.read(new QueryText(QueryMode.NATURAL, words), INDEX.analyzer());
      QueryWeights weights = INDEX.statistics().weights(query);
      assertEquals(
          hits(INDEX.best(query, weights, 20, rows::contains)),
          hits(INDEX.bestAmong(query, weights, 20, rows::contains, ids)),
          words);
      String word = word(random);
      assertEquals(
          INDEX.countsAmong(rows::contains, null).textsWith(word),
          INDEX.countsAmong(rows::contains, ids).textsWith(word),
          word);
    }
  }

  @Test
  void misspellingsAreThoseOfTheWholeDictionary() {
    Random random = new Random(3);
    List<IndexSegment> parts = INDEX.frozen();
    int found = 0;
    for (int i = 0; i < 60; i++) {
      TextQuery.Variants variants = new TextQuery.Variants(List.of(word(random)), i % 3);
      Spellings spellings = QueryWeights.plain(variants).of(variants).spellings();
      IndexSegment part = parts.get(i % 2);
      List<Integer> counts = new ArrayList<>();
      for (TermCursor words = part.cursor(); words.next(); ) {
        if (spellings.has(words.word(), words.wordLength())) {
          counts.add(words.term().count());
        }
      }
      assertEquals(
          counts,
          part.spelt(spellings).stream().map(WordPostings::count).toList(),
          variants.toString());
      found += counts.size();
    }
    assertTrue(found > 1_000);
  }

  @Test
  void aLookupFindsWhatAScanOfTheDictionaryFinds() {
    for (IndexSegment part : INDEX.frozen()) {
      Map<String, Term> scanned = new HashMap<>();
      for (TermCursor words = part.cursor(); words.next(); ) {
        scanned.put(
            new String(words.word(), 0, words.wordLength(), StandardCharsets.UTF_8), words.term());
      }
      assertTrue(scanned.size() > PartWriter.BLOCK);
      for (String word : scanned.keySet()) {
        String stem = word.substring(0, word.length() - 1);
        for (String near :
            List.of(word, word, stem, stem + "0", stem + "é", word + "a", "é" + word)) {
          assertEquals(scanned.get(near), part.at(near), near);
        }
      }
    }
  }
}
