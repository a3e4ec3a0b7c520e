package io.phenixdb.executor.value.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.phenixdb.parser.datetime.DateOrder;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Infinity;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the output routine writes, the input routine reads back. */
class DatetimeRoundTripTest {
  private static final long SEED = 20_250_304;
  private static final InstantSource CLOCK =
      InstantSource.fixed(Instant.parse("2025-03-04T23:30:00Z"));
  private static final List<ZoneId> ZONES =
      List.of("Z", "Europe/Berlin", "America/St_Johns", "Asia/Shanghai", "-03:30").stream()
          .map(ZoneId::of)
          .toList();

  @ParameterizedTest
  @ValueSource(
      strings = {"ISO", "SQL, MDY", "SQL, DMY", "Postgres, MDY", "Postgres, DMY", "German"})
  void datesAndTimestampsInEveryStyle(String setting) {
    DateStyle style = DateStyle.DEFAULT.with(setting);
    Random random = new Random(SEED);
    for (int i = 0; i < 300; i++) {
      ZoneId zone = ZONES.get(i % ZONES.size());
      TextOutput output = new TextOutput(zone, style, IntervalStyle.POSTGRES, false);
      DatetimeInput input = new DatetimeInput(zone, style.order(), CLOCK);
      long limit = i % 2 == 0 ? 2_000_000_000_000_000L : 200_000_000_000_000_000L;
      long micros = i < 2 ? (1 - 2 * i) * Infinity.TIMESTAMP : random.nextLong(-limit, limit);
      assertReadsBack(output, input, DataType.DATE, DateTimes.day(micros));
      assertReadsBack(output, input, DataType.TIMESTAMP, micros);
      assertReadsBack(output, input, DataType.TIMESTAMP_TZ, micros);
    }
  }

  @ParameterizedTest
  @EnumSource(IntervalStyle.class)
  void intervalsInEveryStyle(IntervalStyle style) {
    ZoneId zone = ZONES.getFirst();
    TextOutput output = new TextOutput(zone, DateStyle.DEFAULT, style, false);
    Random random = new Random(SEED);
    for (int i = 0; i < 300; i++) {
      long micros = random.nextInt(-i, i + 1) * (long) Math.pow(60, random.nextInt(8));
      assertReadsBack(output, DatetimeInput.in(zone), DataType.INTERVAL_MICROS, micros);
      assertReadsBack(
          output, DatetimeInput.in(zone), DataType.INTERVAL_MONTH, random.nextInt(-i, i + 1));
    }
  }

  private static void assertReadsBack(
      TextOutput output, DatetimeInput input, DataType type, long value) {
    String text = output.text(type, value);
    assertEquals(value, input.parse(text, type), text);
  }

  @Test
  void theFastPathAgreesWithTheParser() {
    Random random = new Random(SEED);
    List<String> suffixes = List.of("", "Z", "+02", "-09:30");
    for (int i = 0; i < 500; i++) {
      DatetimeInput input = DatetimeInput.in(ZONES.get(i % ZONES.size()));
      long micros = DateTimes.roundToPrecision(random.nextLong(4_000_000_000_000_000L), i % 7);
      String text = DatetimeText.timestamp(micros) + suffixes.get(i % suffixes.size());
      assertNotEquals(PlainText.OTHER, PlainText.timestamp(text, null), text);
      // The leading blank keeps a text off the fast path.
      assertEquals(
          input.parse(" " + text, DataType.TIMESTAMP), PlainText.timestamp(text, null), text);
      assertEquals(
          input.parse(" " + text, DataType.TIMESTAMP_TZ),
          PlainText.timestamp(text, input.zone()),
          text);
    }
  }

  @Test
  void todayIsTheDayInTheSessionsZone() {
    DatetimeInput input = new DatetimeInput(ZoneId.of("Europe/Berlin"), DateOrder.YMD, CLOCK);
    assertEquals("2025-03-05", DatetimeText.date(input.parse("today", DataType.DATE)));
    assertEquals("00:30:00", DatetimeText.time(input.parse("now", DataType.TIME)));
  }
}
