package io.phenixdb.executor.function.regex;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RegexTest {
  private static final Runnable NEVER = () -> {};

  private static String random(Random random, int maxLength, String... parts) {
    StringBuilder text = new StringBuilder();
    for (int length = random.nextInt(maxLength + 1); length > 0; length--) {
      text.append(parts[random.nextInt(parts.length)]);
    }
    return text.toString();
  }

  @Test
  void anyPatternMatchesOrIsRefusedAsInvalid() {
    Random random = new Random(1);
    for (int i = 0; i < 4_000; i++) {
      String pattern =
          random(
              random, 7, "a", "\\", "(", ")", "[", "]", "[:", "^", "$", "{", "}", "1", ",", "*",
              "?", "|", "(?", "=", "<", "-", "x", "u", "p", "\\Q", "#", "\"", "😀");
      try {
        Regex.compile(pattern, i % 2 == 0 ? "" : "xi").isFoundIn("a1-😀", NEVER);
        SimilarPattern.compile(pattern, '#').isFoundIn("a1-😀", NEVER);
      } catch (DatabaseException e) {
        assertEquals(SqlState.INVALID_REGULAR_EXPRESSION, e.state(), pattern);
      }
    }
  }

  @Test
  void bothEnginesFindAMatchInTheSameTexts() {
    Random random = new Random(2);
    for (int i = 0; i < 2_000; i++) {
      String pattern =
          random(
              random,
              4,
              "a",
              "É",
              "a*",
              "(b|é)+",
              ".",
              "[^a]",
              "\\w{2}",
              "[[:upper:]]?",
              "^",
              "$",
              "\\n",
              "[a-c&]");
      String text = "a" + random(random, 5, "a", "b", "é", "É", "\na", "&");
      String flags = random(random, 1, "i", "n", "p", "w");
      if (!(flags.equals("i") && pattern.contains("upper"))) {
        assertEquals(
            Regex.compile(pattern, flags).isFoundIn(text, NEVER),
            Regex.compile("(?=)" + pattern, flags).isFoundIn(text, NEVER),
            pattern + " with flags " + flags + " in " + text);
      }
    }
  }

  @Test
  void backtrackingThatReadsNoCharacterCanBeCancelled() {
    Regex regex = Regex.compile("(|)".repeat(60) + "\\1(?!)", "");
    Runnable cancelled =
        () -> {
          throw new IllegalStateException("cancelled");
        };
    assertThrows(IllegalStateException.class, () -> regex.isFoundIn("", cancelled));
  }

  @Test
  void aRepeatedGroupThatExhaustsTheStackIsAnError() {
    Regex regex = Regex.compile("(a|bc)*\\1x", "");
    DatabaseException error =
        assertThrows(DatabaseException.class, () -> regex.isFoundIn("a".repeat(1_000_000), NEVER));
    assertEquals(SqlState.STATEMENT_TOO_COMPLEX, error.state());
    assertTrue(regex.isFoundIn("aax", NEVER));
  }

  @Test
  void theBoundedBacktrackerFindsTheMatchesAndGroupsOfRe2() {
    Random random = new Random(3);
    for (int i = 0; i < 1_500; i++) {
      String pattern = expression(random, 2);
      String flags = random(random, 1, "i", "n", "w");
      Regex warm = Regex.compile(pattern, flags);
      for (int search = 0; search < Regex.SEARCHES_BEFORE_COMPILING; search++) {
        warm.isFoundIn("", NEVER);
      }
      Regex fresh = Regex.compile(pattern, flags);
      for (int search = 1; search < Regex.SEARCHES_BEFORE_COMPILING; search++) {
        String text = random(random, 9, "a", "b", "ab", "A", "1", "/", "\n");
        assertEquals(
            offsets(fresh, text), offsets(warm, text), pattern + " " + flags + " in " + text);
      }
    }
  }

  @Test
  void aPatternWithExponentiallyManyPathsIsCompiledAndEnds() {
    AsciiProgram program = AsciiCompiler.compile(com.google.re2j.Pattern.compile("(a+|aa)+b"));
    assertEquals(
        false,
        new BoundedBacktracker(program, BoundedBacktracker.ascii("a".repeat(1_000))).find(0));
    assertEquals(
        true,
        new BoundedBacktracker(program, BoundedBacktracker.ascii("a".repeat(1_000) + "b")).find(0));
  }

  private static String expression(Random random, int depth) {
    String[] atoms = {"a", "b", "ab", ".", "[^a]", "[a-b1]", "\\d", "/", "é", "\\S"};
    String[] quantifiers = {
      "", "", "", "", "*", "+", "?", "{2}", "{1,2}", "{2,}", "*", "+", "*?", "??"
    };
    StringBuilder out = new StringBuilder(random.nextInt(8) == 0 ? "^" : "");
    for (int items = random.nextInt(4); items > 0; items--) {
      out.append(
              depth > 0 && random.nextInt(3) == 0
                  ? (random.nextInt(4) == 0 ? "(?:" : "(") + expression(random, depth - 1) + ")"
                  : atoms[random.nextInt(atoms.length)])
          .append(quantifiers[random.nextInt(quantifiers.length)]);
    }
    out.append(random.nextInt(8) == 0 ? "$" : "");
    return random.nextInt(4) == 0 ? out + "|" + expression(random, depth) : out.toString();
  }

  private static List<Integer> offsets(Regex regex, String text) {
    List<Integer> offsets = new ArrayList<>();
    for (RegexSearch search = regex.search(text, NEVER); search.next(); ) {
      for (int group = 0; group <= search.groupCount(); group++) {
        offsets.add(search.start(group));
        offsets.add(search.end(group));
      }
    }
    return offsets;
  }
}
