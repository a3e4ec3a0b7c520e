package io.phenixdb.storage.index.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.column.codec.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The oracle is a sorted map from words to the weight classes of their positions. */
class StoredWordsTest {
  private static final long SEED = 108;
  private static final List<String> PIECES =
      List.of("a", "b", "'", "\\", " ", ":1", ",", "A", "é", "\uFB01", "😀");

  @Test
  void storedWordsAreFoundAsThoseOfAList() {
    Random random = new Random(SEED);
    for (int i = 0; i < 3_000; i++) {
      SortedMap<String, SortedMap<Integer, Character>> model = model(random);
      WordList list = WordList.read(text(model));
      StoredWords stored = stored(model);
      String message = "seed " + SEED + ": " + list;

      assertEquals(text(model), list.toString(), message);
      assertEquals(list.size(), stored.size(), message);
      assertEquals(list.length(), stored.length(), message);
      for (boolean prefix : List.of(false, true)) {
        TsQuery.Lexeme lexeme = new TsQuery.Lexeme(word(random), prefix, "");
        SortedMap<String, SortedMap<Integer, Character>> wanted = new TreeMap<>(model);
        wanted
            .keySet()
            .removeIf(
                word -> prefix ? !word.startsWith(lexeme.word()) : !word.equals(lexeme.word()));
        assertEquals(wanted, model(stored.find(lexeme)), message + " " + lexeme);
        assertEquals(wanted, model(list.find(lexeme)), message + " " + lexeme);
      }
    }
  }

  @Test
  void copiesAreWrittenAsAListIs() {
    Random random = new Random(SEED);
    for (int i = 0; i < 3_000; i++) {
      SortedMap<String, SortedMap<Integer, Character>> model = model(random);
      StoredWords stored = stored(model);
      String message = "seed " + SEED + ": " + text(model);
      char letter = (char) ('A' + random.nextInt(4));

      assertEquals(text(model), copied(stored, stored::copy), message);
      assertEquals(
          WordList.of(model.keySet()).toString(), copied(stored, stored::copyWord), message);

      SortedMap<String, SortedMap<Integer, Character>> filtered = new TreeMap<>();
      model.forEach((word, places) -> filtered.put(word, new TreeMap<>(places)));
      filtered.values().forEach(places -> places.values().retainAll(List.of('B', letter)));
      filtered.values().removeIf(Map::isEmpty);
      assertEquals(
          text(filtered),
          copied(stored, (at, out) -> stored.copyOfClasses(at, "B" + letter, out)),
          message);

      model.values().forEach(places -> places.replaceAll((_, _) -> letter));
      assertEquals(
          text(model), copied(stored, (at, out) -> stored.copyWithClass(at, letter, out)), message);
    }
  }

  private static String word(Random random) {
    return random
        .ints(1 + random.nextInt(3), 0, PIECES.size())
        .mapToObj(PIECES::get)
        .collect(Collectors.joining());
  }

  private static SortedMap<String, SortedMap<Integer, Character>> model(Random random) {
    SortedMap<String, SortedMap<Integer, Character>> model = new TreeMap<>();
    for (int left = random.nextInt(20); left > 0; left--) {
      SortedMap<Integer, Character> places = new TreeMap<>();
      random
          .ints(random.nextInt(4), 1, 200)
          .forEach(position -> places.put(position, (char) ('A' + position % 4)));
      model.put(word(random), places);
    }
    return model;
  }

  private static SortedMap<String, SortedMap<Integer, Character>> model(List<WordPlaces> found) {
    SortedMap<String, SortedMap<Integer, Character>> model = new TreeMap<>();
    for (WordPlaces each : found) {
      SortedMap<Integer, Character> places = new TreeMap<>();
      for (int i = 0; i < each.count(); i++) {
        places.put(each.position(i), each.weightClass(i));
      }
      model.put(each.word(), places);
    }
    return model;
  }

  private static String text(SortedMap<String, SortedMap<Integer, Character>> model) {
    StringJoiner text = new StringJoiner(" ");
    model.forEach((word, places) -> {
      StringJoiner positions = new StringJoiner(",", ":", "").setEmptyValue("");
      places.forEach(
          (position, letter) -> positions.add(position + (letter == 'D' ? "" : letter.toString())));
      text.add(Lexemes.quoted(word) + positions);
    });
    return text.toString();
  }

  /** The value lies between quotes, which a reader that ignores its bounds would see. */
  private static StoredWords stored(SortedMap<String, SortedMap<Integer, Character>> model) {
    byte[] bytes = ("'" + text(model) + "'").getBytes(StandardCharsets.UTF_8);
    return new StoredWords().read(bytes, 1, bytes.length - 1);
  }

  private static String copied(StoredWords stored, BiConsumer<Integer, ByteWriter> copy) {
    ByteWriter out = new ByteWriter(0);
    for (int i = 0; i < stored.size(); i++) {
      copy.accept(i, out);
    }
    return new String(out.toByteArray(), StandardCharsets.UTF_8);
  }
}
