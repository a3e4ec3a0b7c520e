package io.phenixdb.storage.index.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class WordListScannerTest {
  private static final long SEED = 108;
  private static final List<String> PIECES =
      List.of(
          "cat", "x", "é", "'", "'a b'", "\\", " ", "\n", ":", ":1", ",", ",23", "4567", "A", "d",
          "*");
  private static final Pattern WORD =
      Pattern.compile(
          "\\s*+(?:'((?:[^'\\\\]++|''|\\\\.)*+)'|(?!')((?:[^\\s:\\\\]++|\\\\.?)++))"
              + "(?::((?:\\d{1,7}+[A-Da-d*]*+,)*+\\d{1,7}+[A-Da-d*]*+(?!\\d)))?+\\s*+",
          Pattern.DOTALL);

  @Test
  void randomTextsAreReadAsTheirGrammarSays() {
    Random random = new Random(SEED);
    for (int i = 0; i < 20_000; i++) {
      StringBuilder text = new StringBuilder();
      random
          .ints(random.nextInt(10), 0, PIECES.size())
          .forEach(piece -> text.append(PIECES.get(piece)));
      assertEquals(
          matched(text.toString()), scanned(text.toString()), "seed " + SEED + ": " + text);
    }
  }

  private static List<String> scanned(String text) {
    List<String> found = new ArrayList<>();
    int end =
        WordListScanner.scan(
            text,
            new WordListScanner.Receiver() {
              @Override
              public void word(String word) {
                found.add(word);
              }

              @Override
              public void position(int position, char weightClass) {
                found.add(position + " " + weightClass);
              }
            });
    found.add("end " + end);
    return found;
  }

  private static List<String> matched(String text) {
    List<String> found = new ArrayList<>();
    Matcher word = WORD.matcher(text);
    int at = 0;
    for (; word.region(at, text.length()).lookingAt(); at = word.end()) {
      found.add(
          word.group(2) == null
              ? word.group(1).replaceAll("(?s)['\\\\](.)", "$1")
              : word.group(2).replaceAll("(?s)\\\\(.)", "$1"));
      for (String place : word.group(3) == null ? new String[0] : word.group(3).split(",", -1)) {
        String classes =
            "D" + place.replaceAll("\\d", "").replace('*', 'A').toUpperCase(Locale.ROOT);
        found.add(
            Integer.parseInt(place.replaceAll("\\D", ""))
                + " "
                + classes.substring(classes.length() - 1));
      }
    }
    found.add("end " + at);
    return found;
  }
}
