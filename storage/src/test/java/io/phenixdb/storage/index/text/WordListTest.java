package io.phenixdb.storage.index.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists of words are read and written as PostgreSQL's tsvector. */
class WordListTest {
  private static final TextAnalyzer ENGLISH = TextLanguage.ENGLISH.analyzer();

  @Test
  void englishWordsHavePostgresStems() {
    assertEquals(
        "'boy':2 'day':6 'die':7 'generous':4 'play':3",
        WordList.of(ENGLISH, "The boys played generously all day, dying").toString());
  }

  @Test
  void wordsAndPositionsAreSortedAndComeOnce() {
    assertEquals("'a':1A,3 'b' 'it''s':2C", WordList.read("b a:3,1d 'it''s':2c a:1A").toString());
  }

  @Test
  void theWordsOfASecondTextFollowThoseOfTheFirst() {
    WordList title = WordList.read("fat:1a cat:2A");
    assertEquals("'cat':2A,4 'fat':1A 'x'", title.followedBy(WordList.read("cat:2 x")).toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"'cat", "cat:", "cat:1,", "cat:x", ":1", "cat:123456789"})
  void whatIsNoListIsRefused(String text) {
    assertEquals(
        SqlState.SYNTAX_ERROR,
        assertThrows(DatabaseException.class, () -> WordList.read(text)).state());
  }

  @Test
  void whateverIsReadIsWrittenSoThatItIsReadTheSame() {
    Random random = new Random(7);
    String signs = "ab東'': ,12AD";
    int lists = 0;
    for (int i = 0; i < 5_000; i++) {
      StringBuilder text = new StringBuilder();
      random
          .ints(random.nextInt(12), 0, signs.length())
          .forEach(at -> text.append(signs.charAt(at)));
      String written = WordList.readLeniently(text.toString()).toString();
      assertEquals(written, WordList.read(written).toString(), text.toString());
      lists += written.isEmpty() ? 0 : 1;
    }
    assertTrue(lists > 1_000);
  }

  @Test
  void aQuotedWordOfAMegabyteIsAWord() {
    String word = "'" + "ab''".repeat(250_000) + "'";
    assertEquals(word, WordList.read(word).toString());
    assertEquals(word, TsQueries.read(word).text());
  }
}
