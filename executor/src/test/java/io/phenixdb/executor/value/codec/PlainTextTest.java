package io.phenixdb.executor.value.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PlainTextTest {
  private final Random random = new Random(5);

  @Test
  void numbersAreThoseOfBigDecimal() {
    for (int i = 0; i < 20_000; i++) {
      int scale = random.nextInt(19);
      String text =
          new BigDecimal(
                  BigInteger.valueOf(random.nextLong() >> random.nextInt(64)), random.nextInt(8))
              .toPlainString();
      long found = PlainText.decimal(text, scale);
      if (found != PlainText.OTHER) {
        assertEquals(
            new BigDecimal(text).setScale(scale).unscaledValue().longValueExact(), found, text);
      } else {
        BigDecimal value = new BigDecimal(text);
        int digits = text.replaceAll("[-.]", "").length();
        assertEquals(true, value.scale() > scale || digits + scale - value.scale() > 18, text);
      }
    }
  }

  @Test
  void otherFormsAreLeftAlone() {
    for (String text :
        new String[] {
          "", "-", ".", "1.", ".5", "+1", " 1", "1 ", "1e3", "1.2.3", "--1", "٣", "0x1"
        }) {
      assertEquals(PlainText.OTHER, PlainText.decimal(text, 4), text);
    }
    assertEquals(PlainText.OTHER, PlainText.integer("1.0"));
    assertEquals(PlainText.OTHER, PlainText.integer("9223372036854775807"));
    assertEquals(-7, PlainText.integer("-7"));
    assertEquals(7, PlainText.integer("0007"));
  }

  @Test
  void datesAreThoseOfTheCalendar() {
    for (LocalDate day = LocalDate.of(1999, 12, 1);
        day.isBefore(LocalDate.of(2001, 4, 1));
        day = day.plusDays(1)) {
      assertEquals(day.toEpochDay(), PlainText.day(day.toString()));
    }
    for (String text :
        new String[] {
          "2023-02-29",
          "2024-00-10",
          "2024-13-10",
          "2024-04-31",
          "0999-01-01",
          "2024-1-001",
          "2024-01-01 ",
          "2024/01/01",
          "20240-1-01",
          "2024-0a-01"
        }) {
      assertEquals(PlainText.OTHER, PlainText.day(text), text);
    }
    assertEquals(LocalDate.of(2024, 2, 29).toEpochDay(), PlainText.day("2024-02-29"));
  }
}
