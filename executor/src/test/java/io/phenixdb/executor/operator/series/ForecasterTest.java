package io.phenixdb.executor.operator.series;

import static io.phenixdb.executor.value.codec.DateTimes.MICROS_PER_HOUR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.column.type.DataType;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ForecasterTest {
  private static final Timeline TIMESTAMPS = new Timeline(DataType.TIMESTAMP, ZoneOffset.UTC);
  private static final int WEEK = 168;

  private final Random random = new Random(2);

  private static Forecast forecast(long[] hours, double[] values, int steps, double level) {
    Forecaster forecaster =
        new Forecaster(new Length(steps, Length.Unit.STEPS), null, level, () -> {});
    long[] times = Arrays.stream(hours).map(hour -> hour * MICROS_PER_HOUR).toArray();
    return Objects.requireNonNull(forecaster.of(TIMESTAMPS, times, values));
  }

  private static Forecast forecast(double[] values, int known, int steps, double level) {
    long[] hours = LongStream.range(0, known).toArray();
    return forecast(hours, Arrays.copyOf(values, known), steps, level);
  }

  private double[] noisyDays(int rows) {
    return IntStream.range(0, rows)
        .mapToDouble(row -> 10 * Math.sin(row * Math.PI / 12) + random.nextGaussian())
        .toArray();
  }

  @Test
  void aNoisySeasonIsForecastBetterThanByLastWeekAndIntervalsHoldTheirShare() {
    double errors = 0;
    double naiveErrors = 0;
    int covered = 0;
    for (int series = 0; series < 10; series++) {
      double[] values = noisyDays(9 * WEEK);
      Forecast forecast = forecast(values, 8 * WEEK, WEEK, 0.8);
      assertTrue(forecast.beatsNaive());
      for (int ahead = 0; ahead < WEEK; ahead++) {
        Forecast.Point point = forecast.points().get(ahead);
        double value = values[8 * WEEK + ahead];
        assertEquals(values[7 * WEEK + ahead], point.naive());
        errors += Math.abs(point.value() - value);
        naiveErrors += Math.abs(point.naive() - value);
        covered += Math.abs(point.value() - value) <= point.radius() ? 1 : 0;
      }
    }
    assertTrue(errors < 0.85 * naiveErrors, errors + " beside " + naiveErrors);
    assertEquals(0.8, covered / (10.0 * WEEK), 0.08);
  }

  @Test
  void aRandomWalkIsSeldomSaidToBeForecastAndItsIntervalsWiden() {
    int claims = 0;
    for (int series = 0; series < 40; series++) {
      double[] values = random.doubles(300, -1, 1).toArray();
      Arrays.parallelPrefix(values, Double::sum);
      // Years apart, so that there is no season and the naive forecast is the last value.
      long[] hours = LongStream.range(0, 300).map(i -> i * 10_000).toArray();
      Forecast forecast = forecast(hours, values, 10, 0.95);
      assertEquals(1, forecast.seasonSteps());
      assertTrue(forecast.points().getLast().radius() > forecast.points().getFirst().radius());
      claims += forecast.beatsNaive() ? 1 : 0;
    }
    assertTrue(claims <= 2, claims + " of 40");
  }

  @Test
  void whatRepeatsExactlyIsLeftToTheNaiveForecast() {
    double[] week = random.doubles(WEEK).toArray();
    double[] values = IntStream.range(0, 3 * WEEK).mapToDouble(row -> week[row % WEEK]).toArray();
    Forecast forecast = forecast(values, values.length, 2 * WEEK, 0.95);
    assertEquals("naive", forecast.method());
    assertFalse(forecast.beatsNaive());
    assertEquals(week[5], forecast.points().get(WEEK + 5).value());
  }

  @Test
  void gapsDoNotShiftTheSeason() {
    long[] hours =
        LongStream.range(0, 6 * WEEK)
            .filter(hour -> hour == 6 * WEEK - 1 || (hour / 50 != 7 && random.nextInt(5) > 0))
            .toArray();
    double[] values = Arrays.stream(hours).mapToDouble(hour -> (double) (hour % 24)).toArray();
    for (Forecast.Point point : forecast(hours, values, 48, 0.95).points()) {
      assertEquals((double) (point.time() / MICROS_PER_HOUR % 24), point.value(), 1e-6);
    }
  }

  @Test
  void anyFewRowsGiveAsManyRisingPointsAsAreAskedFor() {
    for (int seed = 0; seed < 300; seed++) {
      Random of = new Random(seed);
      int spread = 2 << of.nextInt(12);
      long[] hours = of.longs(2 + of.nextInt(80), 0, spread).toArray();
      hours[0] = hours[1] + 1;
      int steps = 1 + of.nextInt(60);
      Forecast forecast = forecast(hours, of.doubles(hours.length).toArray(), steps, 0.9);
      assertEquals(steps, forecast.points().size(), "seed " + seed);
      long before = Arrays.stream(hours).max().orElseThrow() * MICROS_PER_HOUR;
      for (Forecast.Point point : forecast.points()) {
        assertTrue(point.time() > before, "seed " + seed);
        assertTrue(Double.isFinite(point.value() + point.naive()), "seed " + seed);
        assertFalse(point.radius() < 0 || forecast.error() > forecast.naiveError(), "seed " + seed);
        before = point.time();
      }
    }
  }
}
