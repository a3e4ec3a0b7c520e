package io.phenixdb.storage.index.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What users type, and what is looked for. */
class QueryReaderTest {
  private static final TextAnalyzer ENGLISH = TextLanguage.ENGLISH.analyzer();

  private static boolean finds(QueryMode mode, String query, String text) {
    TextQuery read = QueryReader.read(new QueryText(mode, query), ENGLISH);
    return new TextScorer(read, ENGLISH, QueryWeights.of(read, 10, 100, word -> 1)).matches(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      value = {
        "NATURAL ; when did the cats run ; the cat sat ; true",
        "NATURAL ; the of and ; the cat of ; false",
        "BOOLEAN ; +cat dog ; a cat ; true",
        "BOOLEAN ; +cat dog ; a dog ; false",
        "BOOLEAN ; cat -dog ; a cat and a dog ; false",
        "BOOLEAN ; -dog ; a cat ; false",
        "BOOLEAN ; cat* ; many categories ; true",
        "BOOLEAN ; th* ; some thunder ; true",
        "BOOLEAN ; \"black cat\" ; a cat, black ; false",
        "BOOLEAN ; \"black cat\" ; two black cats ; true",
        "BOOLEAN ; \"state of the art\" ; the state of the art ; true",
        "BOOLEAN ; \"state of the art\" ; the state art ; false",
        "BOOLEAN ; \"black cat ; a black cat ; true",
        "BOOLEAN ; +cat +(dog bird) ; a cat and a bird ; true",
        "BOOLEAN ; +cat +(dog bird) ; a cat ; false",
        "BOOLEAN ; +(cat ; a cat ; true",
        "BOOLEAN ; )) cat ) dog ; a dog ; true",
        "BOOLEAN ; wi-fi ; our wi-fi ; true",
        "BOOLEAN ; wi-fi ; fi, wi ; false",
        "PLAIN ; black cats ; the cat is black ; true",
        "PLAIN ; black cats ; the cat is white ; false",
        "PHRASE ; black cat ; the cat is black ; false",
        "WEB ; black cat or dog ; a dog ; true",
        "WEB ; black cat or dog ; a white cat ; false",
        "WEB ; \"black cat\" -dog ; a black cat and a dog ; false",
        "WEB ; -dog ; a cat ; true",
        "BOOLEAN ; runni* ; running shoes ; true",
        "BOOLEAN ; runn* ; running shoes ; true",
        "BOOLEAN ; universi* ; a university ; true",
        "BOOLEAN ; carpe* ; a car ; false",
        "OPERATORS ; cat & !dog ; a cat ; true",
        "OPERATORS ; cat & !dog ; a cat, a dog ; false",
        "OPERATORS ; (cat | dog) & bird* ; a dog ; false",
        "OPERATORS ; run:* & (cat | dog) ; the dog's runner ; true",
        "OPERATORS ; black <-> cat ; two black cats ; true",
        "OPERATORS ; black <2> cat ; a black old cat ; true",
        "OPERATORS ; 'black cat' ; a black cat ; true",
      })
  void queriesMeanWhatTheirModeSays(QueryMode mode, String query, String text, boolean found) {
    assertEquals(found, finds(mode, query, text));
  }

  @ParameterizedTest
  @ValueSource(strings = {"cat dog", "cat &", "& cat", "(cat", "cat)", "!", "cat <-> ", "'cat"})
  void operatorsWithoutOperandsAreRefused(String query) {
    DatabaseException refused =
        assertThrows(
            DatabaseException.class,
            () -> QueryReader.read(new QueryText(QueryMode.OPERATORS, query), ENGLISH));
    assertEquals(SqlState.SYNTAX_ERROR, refused.state());
  }

  @ParameterizedTest
  @EnumSource(QueryMode.class)
  void whateverIsTypedHasAMeaningOrAnError(QueryMode mode) {
    Random random = new Random(5);
    String signs = "+-*\"()'<>&|!:~@% \t\nab東\uD83D\0";
    for (int i = 0; i < 2_000; i++) {
      StringBuilder query = new StringBuilder();
      for (int length = random.nextInt(20); length > 0; length--) {
        query.append(signs.charAt(random.nextInt(signs.length())));
      }
      try {
        finds(mode, query.toString(), "ab a b");
      } catch (DatabaseException e) {
        assertTrue(mode == QueryMode.OPERATORS || mode == QueryMode.LEXEMES, query.toString());
      }
    }
  }

  @Test
  void aSnippetMarksTheWordsThatAreFound() {
    TextQuery query = QueryReader.read(new QueryText(QueryMode.WEB, "cats"), ENGLISH);
    String text = "One two three four five six seven, a cat! Eight nine CATS ten";
    assertEquals(
        "One two three four five six seven, a <b>cat</b>! Eight nine <b>CATS</b> ten",
        Snippet.DEFAULT.of(query, ENGLISH, text));
    assertEquals(
        "three four five six seven, a [cat]", new Snippet("[", "]", 6).of(query, ENGLISH, text));
    assertEquals("One two", new Snippet("[", "]", 2).of(TextQuery.NOTHING, ENGLISH, text));
    assertEquals("", Snippet.DEFAULT.of(query, ENGLISH, ""));
  }

  @Test
  void wordsAndParenthesesAreBounded() {
    String deep = "(".repeat(101) + "cat";
    assertEquals(SqlState.PROGRAM_LIMIT_EXCEEDED, refusal(deep));
    StringBuilder many = new StringBuilder();
    for (int i = 0; i <= QueryWords.MOST_WORDS; i++) {
      many.append('w').append(i).append(' ');
    }
    assertEquals(SqlState.PROGRAM_LIMIT_EXCEEDED, refusal(many.toString()));
    assertEquals(true, finds(QueryMode.NATURAL, many.toString(), "w7"));
  }

  private static SqlState refusal(String query) {
    return assertThrows(
            DatabaseException.class,
            () -> QueryReader.read(new QueryText(QueryMode.BOOLEAN, query), ENGLISH))
        .state();
  }

  @Test
  void lengthsAreKeptInAByte() {
    int last = -1;
    for (int length = 0; length < 1 << 20; length += 1 + length / 50) {
      int code = Bm25.lengthCode(length);
      assertEquals(true, code >= last && code <= Bm25.MOST_CODE);
      assertEquals(length, Bm25.length(code), length / 8.0);
      last = code;
    }
    assertEquals(Bm25.MOST_CODE, Bm25.lengthCode(Integer.MAX_VALUE));
  }
}
