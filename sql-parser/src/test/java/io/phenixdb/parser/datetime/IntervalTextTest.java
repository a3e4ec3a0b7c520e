package io.phenixdb.parser.datetime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IntervalTextTest {
  private static final long SEED = 20_250_304;

  @ParameterizedTest
  @CsvSource({
    "%d years %d mons %d days %d hours %d mins %s secs, 1",
    "@ %dy %dmon %dd %dh %dm %ss ago, -1",
    "%d-%d %d %d:%d:%s, 1",
    "-%d-%d %d %d:%d:%s, -1",
    "-%d-%d -%d -%d:%d:%s, -1",
    "P%dY%dM%dDT%dH%dM%sS, 1",
    "P-%dY-%dM-%dDT-%dH-%dM-%sS, -1",
    "P%04d-%02d-%02dT%02d:%02d:%s, 1"
  })
  void whatIsWrittenInAFormReadsBack(String form, int sign) {
    Random random = new Random(SEED);
    for (int i = 0; i < 300; i++) {
      int months = random.nextInt(100_000);
      int days = random.nextInt(1_000);
      long micros = random.nextLong(1_000_000_000_000L);
      long minutes = micros / 60_000_000;
      String seconds = BigDecimal.valueOf(micros % 60_000_000, 6).toPlainString();
      String text =
          String.format(
              Locale.ROOT,
              form,
              months / 12,
              months % 12,
              days,
              minutes / 60,
              minutes % 60,
              seconds);
      assertEquals(
          new IntervalText(sign * months, (long) sign * days, sign * micros),
          IntervalText.parse(text),
          text);
    }
  }

  @Test
  void aFractionGoesToTheNextSmallerField() {
    assertEquals(new IntervalText(1, 7, 43_200_000_000L), IntervalText.parse("1.25 months"));
    assertEquals(new IntervalText(18, 0, 0), IntervalText.parse("1.5 years"));
    assertEquals(new IntervalText(0, -10, -43_200_000_000L), IntervalText.parse("-1.5 weeks"));
  }

  @Test
  void anySequenceOfTokensIsAValueOrASyntaxError() {
    List<String> tokens =
        List.of(
            "1",
            "25",
            "9223372036854775807",
            "p",
            "t",
            "y",
            "m",
            "d",
            "e",
            "days",
            "ago",
            "@",
            "-",
            "+",
            ".",
            ":",
            " ",
            " ");
    Random random = new Random(SEED);
    Set<String> outcomes = new TreeSet<>();
    for (int i = 0; i < 10_000; i++) {
      StringBuilder text = new StringBuilder();
      random.ints(random.nextInt(1, 7), 0, tokens.size()).forEach(n -> text.append(tokens.get(n)));
      try {
        assertTrue(IntervalText.parse(text.toString()).dayTimeMicros() > Long.MIN_VALUE);
        outcomes.add("value");
      } catch (DatetimeSyntaxException e) {
        outcomes.add(e.problem().sqlState());
      }
    }
    assertEquals(Set.of("value", "22007", "22015"), outcomes);
  }
}
