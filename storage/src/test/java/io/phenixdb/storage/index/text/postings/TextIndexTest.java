package io.phenixdb.storage.index.text.postings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.index.pgm.GraphMemory;
import io.phenixdb.storage.index.text.QueryMode;
import io.phenixdb.storage.index.text.QueryReader;
import io.phenixdb.storage.index.text.QueryText;
import io.phenixdb.storage.index.text.QueryWeights;
import io.phenixdb.storage.index.text.TextAnalyzer;
import io.phenixdb.storage.index.text.TextLanguage;
import io.phenixdb.storage.index.text.TextQuery;
import io.phenixdb.storage.index.text.TextScorer;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever an index answers, scoring each text answers, too. */
@Tag("long")
class TextIndexTest {
  private static final TextAnalyzer ENGLISH = TextLanguage.ENGLISH.analyzer();

  /** Few words, so that they come together often; some are stop words, some begin alike. */
  private static final String[] WORDS = {
    "cat",
    "cats",
    "category",
    "dog",
    "the",
    "of",
    "bird",
    "Birds",
    "run",
    "running",
    "runner",
    "köln",
    "東京",
    "x1",
    "42",
    "wi-fi",
    "don't",
    "🐈",
    "a",
    "zebra"
  };

  private final TextIndex index = new TextIndex(ENGLISH, GraphMemory.HEAP);
  private final Map<Long, @Nullable String[]> rows = new TreeMap<>();

  private static String text(Random random, int words) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < words; i++) {
      text.append(WORDS[random.nextInt(WORDS.length)]).append(random.nextInt(9) == 0 ? ", " : " ");
    }
    return text.toString();
  }

  private void add(long rowId, @Nullable String... texts) {
    index.add(rowId, texts);
    rows.put(rowId, texts);
  }

  /** All matches by a look at each text, best first. */
  private List<Map.Entry<Long, Double>> scanned(TextQuery query, QueryWeights weights) {
    TextScorer scorer = new TextScorer(query, ENGLISH, weights);
    List<Map.Entry<Long, Double>> found = new ArrayList<>();
    rows.forEach((rowId, texts) -> {
      if (scorer.matches(texts)) {
        found.add(Map.entry(rowId, scorer.score(texts)));
      }
    });
    found.sort(
        Comparator.comparing((Map.Entry<Long, Double> each) -> -each.getValue())
            .thenComparing(Map.Entry::getKey));
    return found;
  }

  private static List<Map.Entry<Long, Double>> entries(TextMatches matches) {
    List<Map.Entry<Long, Double>> entries = new ArrayList<>();
    for (int i = 0; i < matches.count(); i++) {
      entries.add(Map.entry(matches.rowIds()[i], matches.scores()[i]));
    }
    return entries;
  }

  private void compare(QueryMode mode, String text) {
    compare(new QueryText(mode, text));
  }

  private void compare(QueryText text) {
    TextQuery query = QueryReader.read(text, ENGLISH);
    QueryWeights weights = index.statistics().weights(query);
    List<Map.Entry<Long, Double>> expected = scanned(query, weights);
    String label = text.toString();
    RowFilter standing = rows::containsKey;
    assertEquals(
        expected.subList(0, Math.min(7, expected.size())),
        entries(index.best(query, weights, 7, standing)),
        label);
    Map<Long, Double> all = new HashMap<>();
    entries(index.all(query, weights, standing)).forEach(e -> all.put(e.getKey(), e.getValue()));
    assertEquals(expected.size(), all.size(), label);
    expected.forEach(each -> assertEquals(each.getValue(), all.get(each.getKey()), label));
  }

  private void compareSome(Random random) {
    compare(QueryMode.BOOLEAN, operators(random, "+ ", "- ", "~1 ", "~2 "));
    compare(new QueryText(QueryMode.NATURAL, "brid " + text(random, 2), true, "cat, dog, wi-fi"));
    for (int i = 0; i < 4; i++) {
      compare(QueryMode.NATURAL, text(random, 1 + random.nextInt(4)));
      compare(QueryMode.PLAIN, text(random, 1 + random.nextInt(3)));
      compare(QueryMode.PHRASE, text(random, 1 + random.nextInt(3)));
      compare(QueryMode.BOOLEAN, operators(random, "+ ", "- ", "* ", "\" ", "( ", ") "));
      compare(QueryMode.WEB, operators(random, "or ", "- ", "\" ", " "));
    }
  }

  private static String operators(Random random, String... operators) {
    StringBuilder query = new StringBuilder();
    for (int i = 0; i < 6; i++) {
      if (random.nextBoolean()) {
        query.append(operators[random.nextInt(operators.length)].strip());
      }
      query.append(WORDS[random.nextInt(WORDS.length)]);
      if (random.nextInt(3) == 0) {
        query.append(operators[random.nextInt(operators.length)].strip());
      }
      query.append(' ');
    }
    return query.toString();
  }

  @ParameterizedTest
  @ValueSource(longs = 1)
  void searchesFindWhatALookAtEachTextFinds(long seed) {
    Random random = new Random(seed);
    long next = 1;
    for (int round = 0; round < 15; round++) {
      for (int i = random.nextInt(40); i > 0; i--) {
        next += random.nextInt(5) == 0 ? 1 + random.nextInt(3) : 1;
        add(
            next,
            random.nextInt(10) == 0 ? null : text(random, random.nextInt(90)),
            random.nextInt(3) == 0 ? null : text(random, random.nextInt(3)));
      }
      for (int i = random.nextInt(30); i > 0; i--) {
        long gone = 1 + random.nextLong(next);
        index.remove(gone);
        rows.remove(gone);
      }
      switch (random.nextInt(4)) {
        case 0 -> index.maintain();
        case 1 -> assertEquals(rows.size(), index.size());
        case 2 -> assertTrue(index.frozen().size() < 30);
        default -> {}
      }
      compareSome(random);
    }
    index.frozen();
    index.maintain();
    compareSome(random);
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 3, 4})
  void searchesFindWhatALookAtEachTextFindsWithMoreSeeds(long seed) {
    searchesFindWhatALookAtEachTextFinds(seed);
  }

  @Test
  void rowsMayComeInAnyOrder() {
    Random random = new Random(9);
    for (long rowId : new long[] {70, 71, 72, 5, 6, 900, 1, 2, 901}) {
      add(rowId, text(random, 5));
    }
    index.remove(6);
    rows.remove(6L);
    compareSome(random);
    index.frozen();
    index.remove(71);
    rows.remove(71L);
    compareSome(random);
    assertEquals(rows.size(), index.size());
  }

  @Test
  void eightPartsBecomeOneAndWhatIsGoneIsLeftOut() {
    Random random = new Random(3);
    for (long rowId = 1; rowId <= 800; rowId++) {
      add(rowId, text(random, 1 + random.nextInt(5)));
      if (rowId % 100 == 0) {
        index.frozen();
      }
    }
    for (long rowId = 1; rowId <= 800; rowId += 50) {
      index.remove(rowId);
      rows.remove(rowId);
    }
    index.maintain();
    assertEquals(1, index.frozen().size());
    assertEquals(rows.size(), index.frozen().getFirst().documents());
    compareSome(random);
  }

  @Test
  void aRestoredIndexAnswersTheSame() throws IOException {
    Random random = new Random(4);
    for (long rowId = 1; rowId <= 500; rowId++) {
      add(rowId, text(random, random.nextInt(20)));
      if (rowId == 300) {
        index.frozen();
      }
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    StructureWriter writer = new StructureWriter(out::writeBytes);
    TextIndexFile.write(index, writer);
    writer.finish();
    byte[] file = out.toByteArray();
    rows.remove(77L);
    TextIndex restored = new TextIndex(ENGLISH, GraphMemory.HEAP);
    StructureReader reader =
        new StructureReader(
            (offset, length) -> ByteBuffer.wrap(file, (int) offset, length).slice(),
            "the file",
            file.length);
    assertEquals(499, TextIndexFile.read(restored, reader, GraphMemory.HEAP, rows::containsKey));
    TextQuery query = QueryReader.read(new QueryText(QueryMode.NATURAL, "a running cat"), ENGLISH);
    QueryWeights weights = restored.statistics().weights(query);
    assertEquals(
        scanned(query, weights).subList(0, 10),
        entries(restored.best(query, weights, 10, rows::containsKey)));
  }
}
