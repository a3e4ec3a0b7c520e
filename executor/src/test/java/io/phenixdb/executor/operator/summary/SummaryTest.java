package io.phenixdb.executor.operator.summary;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class SummaryTest {

  /** Few values, many near ones, many of all sizes and signs, and any bits. */
  private static double[] values(Random random) {
    List<DoubleSupplier> kinds =
        List.of(
            () -> random.nextInt(200) - 20,
            () -> 20 + random.nextGaussian(),
            () -> Math.exp(4 * random.nextGaussian()) * (random.nextInt(3) - 1),
            () -> Math.scalb(random.nextBoolean() ? 1.5 : -1.25, random.nextInt(-1000, 1050)));
    return DoubleStream.generate(kinds.get(random.nextInt(kinds.size())))
        .limit(1 + random.nextInt(2 << random.nextInt(13)))
        .toArray();
  }

  private static PercentileSketch percentiles(double[] values) {
    PercentileSketch sketch = new PercentileSketch();
    Arrays.stream(values).forEach(sketch::add);
    return sketch;
  }

  private static DistinctSketch distinct(double[] values, int registers) {
    DistinctSketch sketch = new DistinctSketch(registers);
    Arrays.stream(values).forEach(value -> sketch.add(ValueHash.both(0, Double.hashCode(value))));
    return sketch;
  }

  private static byte[] rolledUp(List<Summary> parts, Random random) {
    Collections.shuffle(parts, random);
    while (parts.size() > 1) {
      Summary into = SummaryKind.decode(SummaryKind.encode(parts.removeLast()));
      into.merge(SummaryKind.decode(SummaryKind.encode(parts.removeLast())));
      parts.add(random.nextInt(parts.size() + 1), into);
    }
    return SummaryKind.encode(parts.getFirst());
  }

  @Test
  void aPercentileIsWithinTheErrorThatItsSketchTells() {
    for (int seed = 0; seed < 100; seed++) {
      Random random = new Random(seed);
      double[] values = values(random);
      PercentileSketch sketch = percentiles(values);
      Arrays.sort(values);
      for (double fraction : new double[] {0, 0.01, 0.5, random.nextDouble(), 0.999, 1}) {
        double exact = values[Math.max(0, (int) Math.ceil(fraction * values.length) - 1)] + 0.0;
        double allowed = Double.isInfinite(exact) ? 0 : Math.abs(exact) * sketch.relativeError();
        assertEquals(exact, sketch.percentile(fraction), allowed, "seed " + seed);
      }
    }
  }

  @Test
  void valuesFromAMillisecondToAMinuteHaveAnErrorBelowOnePercent() {
    double[] millis = new Random(1).doubles(50_000).map(x -> Math.pow(60_000, x)).toArray();
    PercentileSketch sketch = percentiles(millis);
    assertEquals(1.0 / 128, sketch.relativeError());
    assertEquals(0.5, sketch.rank(Math.sqrt(60_000)), 0.01);
    assertTrue(SummaryKind.encode(sketch).length < 2200);
  }

  @Test
  void sketchesOfPartsMergeIntoTheBytesOfTheWhole() {
    for (int seed = 0; seed < 60; seed++) {
      Random random = new Random(seed);
      List<Summary> percentiles = new ArrayList<>();
      List<Summary> distinct = new ArrayList<>();
      DoubleStream all = DoubleStream.empty();
      int smallest = Integer.MAX_VALUE;
      for (int part = random.nextInt(4); part >= 0; part--) {
        double[] values = values(random);
        int registers = 16 << random.nextInt(11);
        smallest = Math.min(smallest, registers);
        percentiles.add(percentiles(values));
        distinct.add(distinct(values, registers));
        all = DoubleStream.concat(all, Arrays.stream(values));
      }
      double[] whole = all.toArray();
      assertArrayEquals(
          SummaryKind.encode(percentiles(whole)), rolledUp(percentiles, random), "seed " + seed);
      assertArrayEquals(
          SummaryKind.encode(distinct(whole, smallest)),
          rolledUp(distinct, random),
          "seed " + seed);
    }
  }

  @Test
  void fewDistinctValuesAreCountedExactlyAndManyWithinThreeStandardErrors() {
    DistinctSketch sketch = new DistinctSketch(DistinctSketch.DEFAULT_REGISTERS);
    for (int count = 1; count <= 300_000; count++) {
      sketch.add(ValueHash.both(0, count));
      sketch.add(ValueHash.both(0, 1 + count / 2));
      if (count % 1024 == 0 && (count < 8192 || count % 65_536 == 0)) {
        assertEquals(count, (double) sketch.count(), count <= 2048 ? 0 : 3 * 0.0061 * count);
      }
    }
  }

  @Test
  void spansOfPartsHaveTheIntegralOfTheWhole() {
    Random random = new Random(3);
    for (Weighting weighting : Weighting.values()) {
      List<Summary> parts = new ArrayList<>();
      double integral = 0;
      double before = Double.NaN;
      long second = 0;
      for (int i = 0; i < 200; i++) {
        int gap = 1 + random.nextInt(50);
        double value = random.nextGaussian();
        second += gap;
        integral +=
            i == 0 ? 0 : gap * (weighting == Weighting.LOCF ? before : (before + value) / 2);
        before = value;
        if (i == 0 || random.nextInt(5) == 0) {
          parts.add(new WeightedPoints(weighting));
        }
        ((WeightedPoints) parts.getLast()).add(second * 1_000_000, value);
      }
      Collections.shuffle(parts, random);
      Spans all = (Spans) SummaryKind.decode(SummaryKind.encode(parts.removeLast()));
      parts.forEach(part -> all.merge(SummaryKind.decode(SummaryKind.encode(part))));
      assertEquals(integral, ((WeightedSpan) all.whole()).area(), 1e-9);
    }
  }

  @Test
  void changedBytesAreRefusedOrASummaryThatWorks() {
    int refused = 0;
    for (int seed = 0; seed < 6000; seed++) {
      Random random = new Random(seed);
      double[] values = random.doubles(1 + random.nextInt(200), -3, 3).toArray();
      WeightedPoints points = new WeightedPoints(Weighting.LINEAR);
      points.add(seed, values[0]);
      CounterPoints counter = new CounterPoints();
      StatePoints states = new StatePoints();
      for (int i = 0; i < Math.min(values.length, 5); i++) {
        counter.add(seed + i, values[i]);
        states.add(seed + i, values[i] < 0 ? "off" : "on");
      }
      List<Summary> kinds =
          List.of(percentiles(values), distinct(values, 64), points, counter, states);
      byte[] whole = SummaryKind.encode(kinds.get(random.nextInt(kinds.size())));
      byte[] bytes =
          Arrays.copyOf(whole, whole.length - (seed % 5 == 0 ? random.nextInt(-2, 9) : 0));
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      try {
        use(SummaryKind.decode(bytes), SummaryKind.decode(whole), seed);
      } catch (DatabaseException e) {
        List<SqlState> clear =
            List.of(SqlState.INVALID_BINARY_REPRESENTATION, SqlState.FEATURE_NOT_SUPPORTED);
        assertTrue(clear.contains(e.state()), "seed " + seed + ": " + e);
        refused++;
      }
    }
    assertTrue(refused > 1500, refused + " refused");
  }

  private static void use(Summary changed, Summary whole, int seed) {
    if (changed instanceof PercentileSketch sketch) {
      sketch.merge(whole);
      assertTrue(sketch.percentile(0.3) <= sketch.percentile(0.9), "seed " + seed);
    } else if (changed instanceof DistinctSketch sketch) {
      assertTrue(sketch.count() >= 0, "seed " + seed);
      sketch.merge(whole);
    }
    byte[] again = SummaryKind.encode(changed);
    assertArrayEquals(again, SummaryKind.encode(SummaryKind.decode(again)), "seed " + seed);
  }
}
