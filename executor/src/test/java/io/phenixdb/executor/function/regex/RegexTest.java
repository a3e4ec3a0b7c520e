package io.phenixdb.executor.function.regex;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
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
}
