package io.phenixdb.executor.operator.series;

import static io.phenixdb.executor.value.codec.DateTimes.MICROS_PER_DAY;
import static io.phenixdb.executor.value.codec.DateTimes.MICROS_PER_HOUR;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AnomalyDetectorTest {
  private static final List<Long> SEASONS = List.of(MICROS_PER_DAY, 7 * MICROS_PER_DAY);

  private final Random random = new Random(1);

  private static double[] hourly(int rows, IntToDoubleFunction value) {
    return IntStream.range(0, rows).mapToDouble(value).toArray();
  }

  private static double[] scores(double[] values, List<Long> seasons) {
    long[] clock = LongStream.range(0, values.length).map(i -> i * MICROS_PER_HOUR).toArray();
    return AnomalyDetector.scores(clock, values, seasons, () -> {});
  }

  private static List<Integer> alarms(double[] values, List<Long> seasons) {
    double[] scores = scores(values, seasons);
    return IntStream.range(0, scores.length).filter(row -> scores[row] >= 0.5).boxed().toList();
  }

  private double day(int row) {
    return 10 * Math.sin(row * Math.PI / 12) + 0.2 * random.nextDouble();
  }

  @Test
  void aScoreDependsOnEarlierRowsAlone() {
    double[] values = hourly(2000, row -> day(row) + Math.exp(random.nextGaussian()));
    double[] all = scores(values, SEASONS);
    for (int rows : new int[] {0, 1, 30, 500, 1999}) {
      assertArrayEquals(Arrays.copyOf(all, rows), scores(Arrays.copyOf(values, rows), SEASONS));
    }
  }

  @Test
  void aCommonValueAtTheWrongTimeOfDayIsFoundThroughTheSeasonAlone() {
    double[] values = hourly(1000, row -> row == 798 ? -5 : day(row));
    assertTrue(alarms(values, SEASONS).contains(798));
    assertFalse(alarms(values, List.of()).contains(798));
  }

  @Test
  void aSeasonIsFoundOverRowsThatAreMissingOrLate() {
    long[] hours = LongStream.range(0, 1500).filter(i -> i == 1206 || i % 7 != 3).toArray();
    long[] clock =
        Arrays.stream(hours).map(i -> i * MICROS_PER_HOUR + random.nextInt(60_000_000)).toArray();
    double[] values =
        Arrays.stream(hours).mapToDouble(i -> i == 1206 ? -5 : day((int) i)).toArray();
    double[] scores = AnomalyDetector.scores(clock, values, SEASONS, () -> {});
    assertTrue(scores[Arrays.binarySearch(hours, 1206)] > 0.9);
  }

  @Test
  void aShiftGivesOneAlarmAndSomethingMuchWorseAnother() {
    double[] values = hourly(1000, row -> row == 520 ? 1000 : (row >= 500 ? 3 : 0) + row % 2);
    assertEquals(List.of(500, 520), alarms(values, List.of()));
  }

  @Test
  void anIncidentHidesNeitherASmallerOneNorItsRepetition() {
    double[] values =
        hourly(5_000, row -> row == 1_000 || row == 3_000 ? 1e3 : row == 2_000 ? 5 : row % 2);
    assertEquals(List.of(1_000, 2_000, 3_000), alarms(values, List.of()));
  }

  @ParameterizedTest
  @ValueSource(ints = {60, 360, 8_640})
  void aRegularJobBecomesNormal(int period) {
    double[] values = hourly(60_000, row -> row > 999 && row % period == 0 ? 30 : row % 2);
    List<Integer> alarms = alarms(values, List.of());
    assertTrue(alarms.size() >= 2 && alarms.size() <= 6, alarms.toString());
  }

  @Test
  void wildValuesAreForgottenInTheEnd() {
    double[] values =
        hourly(
            40_000,
            row -> row == 100 || row == 900 ? 1e9 : row == 9999 || row == 39_999 ? 5 : row % 2);
    assertEquals(List.of(100, 900, 39_999), alarms(values, List.of()));
  }

  @Test
  void noiseSeldomGivesAlarms() {
    int alarms = alarms(hourly(50_000, row -> random.nextGaussian()), SEASONS).size();
    assertTrue(alarms < 15, alarms + " alarms");
  }

  @Test
  void roundingIsNoAnomalyButTheFirstChangeOfAConstantIs() {
    assertEquals(List.of(), alarms(hourly(3000, row -> 0.1), SEASONS));
    assertEquals(List.of(), alarms(hourly(3000, row -> Math.sin(row * Math.PI / 6)), SEASONS));
    assertEquals(List.of(400), alarms(hourly(500, row -> row == 400 ? 1 : 0), SEASONS));
  }

  @Test
  void scoresStayBelowOneForValuesOfAnySize() {
    double[] extremes = {Double.MAX_VALUE, -Double.MAX_VALUE, Double.MIN_VALUE, 0, 1};
    double[] values = hourly(3000, row -> row < 100 ? 0 : extremes[random.nextInt(5)]);
    double[] scores = scores(values, SEASONS);
    assertTrue(Double.isNaN(scores[10]));
    assertTrue(Arrays.stream(scores, 30, scores.length).allMatch(each -> each >= 0 && each < 1));
  }
}
