package io.phenixdb.storage.kernel;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NibbleKernelsTest {
  private final SplittableRandom random = new SplittableRandom(42);

  private static int nibble(int[] codes, int offset, int component) {
    int lane = component % 16;
    int word = codes[offset + component / 64 * 8 + lane / 2];
    return word >>> (lane % 2 * 16 + component / 16 % 4 * 4) & 15;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 7, 13, 64})
  void productsWithAQueryEqualTheirDefinition(int blocks) {
    int bound = Short.MAX_VALUE / (8 * 4 * blocks) / 2;
    int[] components = random.ints(64L * blocks, -bound, bound).map(half -> 2 * half).toArray();
    short[] weights = new short[components.length + 16];
    NibbleKernels.weigh(components, weights);
    int stride = 8 * blocks + 3;
    int[] codes = random.ints(9 + 3L * stride).toArray();
    int[] expected = new int[3];
    for (int code = 0; code < expected.length; code++) {
      for (int i = 0; i < components.length; i++) {
        int nibble = nibble(codes, 9 + code * stride, i);
        expected[code] += components[i] / 2 * (2 * nibble - 15);
      }
    }
    for (NibbleKernels kernels : List.of(NibbleKernels.scalar(), NibbleKernels.best())) {
      int[] products = new int[3];
      kernels.dotMany(weights, codes, 9, stride, 3, products);
      assertArrayEquals(expected, products);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 7, 13, 64})
  void productsOfTwoCodesEqualTheirDefinition(int blocks) {
    int[] codes = random.ints(8L * blocks + 5).toArray();
    int[] largest = new int[8 * blocks];
    Arrays.fill(largest, -1);
    int expected = 0;
    for (int i = 0; i < 64 * blocks; i++) {
      expected += nibble(codes, 0, i) * nibble(codes, 5, i);
    }
    for (NibbleKernels kernels : List.of(NibbleKernels.scalar(), NibbleKernels.best())) {
      assertEquals(expected, kernels.dot(codes, 0, codes, 5, blocks));
      assertEquals(225 * 64 * blocks, kernels.dot(largest, 0, largest, 0, blocks));
    }
  }
}
