package io.phenixdb.parser.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SqlTokensTest {

  private static final List<String> PARTS =
      List.of(
          "'", "''", "\"", "E'", "\\", "$$", "$a$", "$1", "$", "/*", "*/", "--", "\n", " ", ";",
          "1", ".", "e", "-", "u&", "x");

  private static List<String> significant(String sql) {
    List<String> found = new ArrayList<>();
    for (SqlTokens token = new SqlTokens(sql); token.nextSignificant(); ) {
      found.add(token.kind() + " " + token.text());
    }
    return found;
  }

  @Test
  void quotesAndCommentsHideSemicolons() {
    assertEquals(
        List.of(
            "STRING 'a'';'",
            "STRING E'\\';'",
            "STRING $f$;$$$f$",
            "NAME \"a\"\";\"",
            "WORD a$$b",
            "PARAMETER $12",
            "NUMBER 1.5e-3",
            "SIGN ;"),
        significant("'a'';' E'\\';' $f$;$$$f$ \"a\"\";\" /* /* ; */ ; */ a$$b $12 -- ;\n1.5e-3;"));
  }

  @Test
  void aRangeOfPlpgsqlIsNoDecimal() {
    assertEquals(List.of("NUMBER 1", "SIGN .", "SIGN .", "NUMBER 9"), significant("1..9"));
  }

  /** The offsets of the semicolons outside quotes and comments; returns what is left open. */
  private static String semicolons(String text, int shift, List<Integer> offsets) {
    String unclosed = "";
    int covered = 0;
    for (SqlTokens token = new SqlTokens(text); token.next(); covered = token.end()) {
      assertEquals(covered, token.start(), text);
      assertTrue(token.end() > token.start(), text);
      if (token.is(';')) {
        offsets.add(token.start() + shift);
      }
      unclosed = token.unclosed();
    }
    assertEquals(text.length(), covered, text);
    return unclosed;
  }

  @Test
  void readingLineByLineFindsTheSameSemicolons() {
    Random random = new Random(39);
    for (int round = 0; round < 5_000; round++) {
      String text =
          random.ints(25, 0, PARTS.size()).mapToObj(PARTS::get).collect(Collectors.joining())
              + "\n";
      List<Integer> whole = new ArrayList<>();
      String open = semicolons(text, 0, whole);

      List<Integer> byLines = new ArrayList<>();
      String unclosed = "";
      int offset = 0;
      for (String line : text.lines().toList()) {
        unclosed = semicolons(unclosed + line + "\n", offset - unclosed.length(), byLines);
        offset += line.length() + 1;
      }
      assertEquals(whole, byLines, text);
      assertEquals(open, unclosed, text);
    }
  }
}
