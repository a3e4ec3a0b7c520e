package io.phenixdb.storage.index.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class TsQueryParserTest {
  private static final long SEED = 108;
  private static final List<String> PIECES =
      List.of(
          "cat", "é", "'", "'a &'", "\\", " ", ":", "*", "b", "&", "|", "!", "<->", "<2>", "<", ">",
          "-");

  private static final String OPERAND =
      "(?:!\\s*+)*+(?:(?!''(?!'))"
          + Lexemes.QUOTED
          + "|(?!')(?:[^\\s&|!()<:\\\\]++|\\\\.?)++)(?::[A-Da-d*]*+)?+\\s*+";

  /** The queries without parentheses. */
  private static final Pattern GRAMMAR =
      Pattern.compile("\\s*+(?:%s(?:(?:[&|]|<(?:-|\\d)>)\\s*+%<s)*+)?".formatted(OPERAND));

  @Test
  void randomTextsAreAcceptedAsTheirGrammarSaysAndWrittenWithoutLoss() {
    Random random = new Random(SEED);
    for (int i = 0; i < 20_000; i++) {
      String text =
          random
              .ints(random.nextInt(8), 0, PIECES.size())
              .mapToObj(PIECES::get)
              .collect(Collectors.joining());
      String message = "seed " + SEED + ": " + text;

      if (GRAMMAR.matcher(text).matches()) {
        TsQuery query = TsQueries.read(text);
        assertEquals(query, TsQueries.read(query.text()), message);
      } else {
        assertEquals(
            SqlState.SYNTAX_ERROR,
            assertThrows(DatabaseException.class, () -> TsQueries.read(text), message).state(),
            message);
      }
    }
  }
}
