package io.phenixdb.storage.kernel;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The loops under a mask, with and without SIMD, against the definition, over awkward sizes. */
class LongKernelsTest {
  private static final int CASES = 4_000;

  private final LongKernels scalar = ScalarLongKernels.INSTANCE;
  private final LongKernels best = KernelChoice.longs();
  private final Random random = new Random(7);

  /** Values of one width, now and then an extreme one. */
  private long[] values(int size) {
    long[] values = new long[size];
    int shift = random.nextInt(64);
    for (int i = 0; i < size; i++) {
      values[i] =
          switch (random.nextInt(20)) {
            case 0 -> Long.MIN_VALUE;
            case 1 -> Long.MAX_VALUE;
            default -> random.nextLong() >> shift;
          };
    }
    return values;
  }

  private long[] mask(int size) {
    long[] mask = new long[(size + 63) / 64];
    int density = random.nextInt(4);
    for (int i = 0; i < size; i++) {
      if (density == 3 || (density > 0 && random.nextInt(density * 3) == 0)) {
        mask[i >> 6] |= 1L << i;
      }
    }
    return mask;
  }

  private static boolean chosen(long[] mask, int row) {
    return (mask[row >> 6] >>> row & 1) != 0;
  }

  @Test
  void comparisonsClearTheBitsOfOtherValues() {
    for (int i = 0; i < CASES; i++) {
      int size = random.nextInt(300);
      long[] values = values(size);
      long[] mask = mask(size);
      long a = size > 0 && random.nextBoolean() ? values[0] : random.nextLong();
      long b = random.nextInt(4) == 0 ? Long.MAX_VALUE : random.nextLong();
      long from = random.nextInt(5) == 0 ? a : Math.min(a, b);
      long to = Math.max(from, Math.max(a, b));
      long[] between = mask.clone();
      long[] except = mask.clone();
      for (int row = 0; row < size; row++) {
        if (values[row] < from || values[row] > to) {
          between[row >> 6] &= ~(1L << row);
        }
        if (values[row] == a) {
          except[row >> 6] &= ~(1L << row);
        }
      }
      for (LongKernels kernels : new LongKernels[] {scalar, best}) {
        long[] left = mask.clone();
        assertEquals(count(between), kernels.between(values, size, from, to, left));
        assertArrayEquals(between, left);
        left = mask.clone();
        assertEquals(count(except), kernels.except(values, size, a, left));
        assertArrayEquals(except, left);
      }
    }
  }

  @Test
  void columnsAreComparedWithEachOther() {
    for (int i = 0; i < CASES; i++) {
      int size = random.nextInt(300);
      long[] left = values(size);
      long[] right = values(size);
      long[] mask = mask(size);
      boolean wanted = random.nextBoolean();
      long[] less = mask.clone();
      long[] equal = mask.clone();
      for (int row = 0; row < size; row++) {
        right[row] = random.nextInt(3) == 0 ? left[row] : right[row];
        less[row >> 6] &= (left[row] < right[row]) == wanted ? -1 : ~(1L << row);
        equal[row >> 6] &= (left[row] == right[row]) == wanted ? -1 : ~(1L << row);
      }
      for (LongKernels kernels : new LongKernels[] {scalar, best}) {
        long[] kept = mask.clone();
        assertEquals(count(less), kernels.less(left, right, size, wanted, kept));
        assertArrayEquals(less, kept);
        kept = mask.clone();
        assertEquals(count(equal), kernels.equal(left, right, size, wanted, kept));
        assertArrayEquals(equal, kept);
      }
    }
  }

  @Test
  void otherKernelsAreAskedForOnceAfterSomeRowsAndUsedWhenTheyAreReady() {
    List<String> used = new ArrayList<>();
    LongKernels watched =
        (LongKernels)
            Proxy.newProxyInstance(
                LongKernels.class.getClassLoader(),
                new Class<?>[] {LongKernels.class},
                (proxy, method, arguments) -> {
                  used.add(method.getName());
                  return method.invoke(best, arguments);
                });
    List<Runnable> asked = new ArrayList<>();
    LongKernels kernels = new WarmingLongKernels(1000, () -> watched, asked::add);
    long[] values = Arrays.copyOf(new long[] {1, 2, 3}, 600);
    for (int call = 0; call < 1000; call++) {
      assertEquals(2, kernels.between(values, 3, 2, 9, new long[] {7}));
    }
    assertEquals(List.of(), asked, "short batches do not count");
    for (int call = 0; call < 4; call++) {
      assertEquals(2, kernels.between(values, 600, 2, 9, Arrays.copyOf(new long[] {7}, 10)));
      assertEquals(Math.min(call, 1), asked.size());
    }
    assertEquals(List.of(), used);
    asked.getFirst().run();
    assertEquals(2, kernels.except(values, 3, 1, new long[] {7}));
    assertEquals(List.of("except"), used);
  }

  private static int count(long[] mask) {
    return Arrays.stream(mask).mapToInt(Long::bitCount).sum();
  }

  @Test
  void halvesAddUpToTheExactSum() {
    for (int i = 0; i < CASES; i++) {
      int size = random.nextInt(300);
      long[] values = values(size);
      long[] mask = mask(size);
      BigInteger expected = BigInteger.ZERO;
      for (int row = 0; row < size; row++) {
        if (chosen(mask, row)) {
          expected = expected.add(BigInteger.valueOf(values[row]));
        }
      }
      for (LongKernels kernels : new LongKernels[] {scalar, best}) {
        long[] halves = new long[2];
        kernels.sum(values, size, mask, halves);
        assertEquals(
            expected,
            BigInteger.valueOf(halves[1]).shiftLeft(32).add(BigInteger.valueOf(halves[0])));
      }
    }
  }

  @Test
  void compressionKeepsTheOrder() {
    for (int i = 0; i < CASES; i++) {
      int size = random.nextInt(300);
      long[] values = values(size);
      long[] mask = mask(size);
      long[] expected = new long[count(mask)];
      int next = 0;
      for (int row = 0; row < size; row++) {
        if (chosen(mask, row)) {
          expected[next++] = values[row];
        }
      }
      for (LongKernels kernels : new LongKernels[] {scalar, best}) {
        long[] out = new long[expected.length];
        kernels.compress(values, size, mask, out);
        assertArrayEquals(expected, out);
      }
    }
  }
}
