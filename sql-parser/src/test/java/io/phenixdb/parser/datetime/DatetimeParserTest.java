package io.phenixdb.parser.datetime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatetimeParserTest {
  private static final long SEED = 20_250_304;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          YMD | yyyy-MM-dd'T'HH:mm:ss.SSSSSSxxxxx
          DMY | yyyyMMdd'T'HHmmss.SSSSSSxxxx
          MDY | yyyy.DDD H:m:s.SSSSSS xxxxx
          YMD | EEE MMM d hh:mm:ss.SSSSSS a yyyy G xxxxx
          YMD | EEEE, d MMMM yyyy 'at' HH:mm:ss.SSSSSS xxxxx
          MDY | dd-MMM-yyyy HH:mm:ss.SSSSSSxxxxx
          YMD | d.M.yyyy HH:mm:ss.SSSSSSxxxxx
          DMY | d/M/yyyy HH:mm:ss.SSSSSSxxxxx
          MDY | HH:mm:ss.SSSSSSxxxxx M/d/yyyy
          """)
  void whatIsWrittenInAFormReadsBack(DateOrder order, String pattern) {
    DateTimeFormatter form = DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH);
    Random random = new Random(SEED);
    for (int i = 0; i < 300; i++) {
      long seconds = random.nextLong(-62_000_000_000L, 250_000_000_000L);
      OffsetDateTime value =
          LocalDateTime.ofEpochSecond(seconds, random.nextInt(1_000_000) * 1000, ZoneOffset.UTC)
              .atOffset(ZoneOffset.ofTotalSeconds(random.nextInt(-50_000, 50_000)));
      long micros = value.toLocalTime().toNanoOfDay() / 1000;
      String text = form.format(value);
      assertEquals(
          new DatetimeFields(null, value.toLocalDate(), micros, value.getOffset(), null),
          DatetimeParser.timestamp(text, order),
          text);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "YMD, 05/03/2024, 22007",
    "YMD, 05-03-24, 22007",
    "YMD, 5 Mar 24, 22007",
    "MDY, 13/03/2024, 22008",
    "YMD, 2023-02-29, 22008",
    "YMD, 2023.366, 22008",
    "YMD, 0000-01-01, 22008",
    "YMD, 2024-01-01 10:60, 22008",
    "YMD, 2024-01-01 10:00+05:60, 22009",
    "YMD, 2024-01-01 10:00+01 +02, 22007",
    "YMD, today 2024-01-01, 22007",
    "YMD, 2024-01-01 PM, 22007",
    "YMD, 10:00, 22007",
    "YMD, '', 22007"
  })
  void aMistakeHasItsState(DateOrder order, String text, String state) {
    DatetimeSyntaxException failure =
        assertThrows(DatetimeSyntaxException.class, () -> DatetimeParser.timestamp(text, order));
    assertEquals(state, failure.problem().sqlState());
  }

  @Test
  void textsThatDependOnTheSessionAreKnown() {
    assertTrue(DatetimeParser.isRelative("Tomorrow 10:00"));
    assertTrue(DatetimeParser.dependsOnSession("03/04/2025"));
    assertFalse(DatetimeParser.dependsOnSession("2025-03-04 10:00"));
    assertTrue(DatetimeParser.isFixedInstant("2025-03-04 10:00+02"));
    assertFalse(DatetimeParser.isFixedInstant("2025-03-04 10:00"));
    assertFalse(DatetimeParser.isFixedInstant("today 10:00+02"));
  }

  @Test
  void anySequenceOfTokensIsAValueOrASyntaxError() {
    List<String> tokens =
        List.of(
            "2024",
            "1",
            "31",
            "040506",
            "99999999999",
            "999999999",
            "jan",
            "j",
            "t",
            "bc",
            "pm",
            "z",
            "today",
            "allballs",
            "10:30",
            "2024-01-31",
            "-",
            "+",
            "/",
            ".",
            ":",
            " ",
            " ",
            "٣");
    Random random = new Random(SEED);
    int accepted = 0;
    for (int i = 0; i < 10_000; i++) {
      StringBuilder text = new StringBuilder();
      random.ints(random.nextInt(1, 7), 0, tokens.size()).forEach(n -> text.append(tokens.get(n)));
      DateOrder order = DateOrder.values()[i % 3];
      try {
        if (random.nextBoolean()) {
          DatetimeFields fields = DatetimeParser.timestamp(text.toString(), order);
          assertTrue((fields.date() == null) != (fields.word() == null), text.toString());
        } else {
          Long micros = DatetimeParser.time(text.toString(), order).timeMicros();
          assertTrue(micros != null && micros >= 0 && micros <= 86_400_000_000L, text.toString());
        }
        accepted++;
      } catch (DatetimeSyntaxException e) {
        assertTrue(e.problem().sqlState().startsWith("2200"), text.toString());
      }
    }
    assertTrue(accepted > 100, "accepted " + accepted);
  }
}
