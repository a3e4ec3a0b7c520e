package io.phenixdb.executor.value.codec;

import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The terms of a sparse vector in an inverted index. A term is the number of a posting list,
 * followed by the upper 24 bits of a float. They are stored, so they must never change; see
 * docs/formats/keys.md. Stateless.
 */
public final class SparseTerms {
  /**
   * The posting list that has each vector with its Euclidean norm, which is 0 only for the zero
   * vector.
   */
  public static final int L2_NORMS = 0;

  /** The one that has it with the sum of its absolute values. */
  public static final int L1_NORMS = 1;

  private static final int WEIGHT_BITS = 24;

  private SparseTerms() {}

  /** The terms of a vector. */
  public static List<Long> of(SparseVector vector) {
    List<Long> terms = new ArrayList<>();
    float leastNorm = vector.indexes().length == 0 ? 0 : Float.MIN_NORMAL;
    terms.add(term(L2_NORMS, Math.max(leastNorm, (float) l2Norm(vector))));
    terms.add(term(L1_NORMS, (float) l1Norm(vector)));
    for (int i = 0; i < vector.indexes().length; i++) {
      terms.add(term(listOf(vector.indexes()[i]), vector.components()[i]));
    }
    return terms;
  }

  /** The Euclidean norm. */
  public static double l2Norm(SparseVector vector) {
    return Math.sqrt(components(vector).map(value -> value * value).sum());
  }

  /** The sum of the absolute values. */
  public static double l1Norm(SparseVector vector) {
    return components(vector).map(Math::abs).sum();
  }

  private static DoubleStream components(SparseVector vector) {
    return IntStream.range(0, vector.indexes().length).mapToDouble(i -> vector.components()[i]);
  }

  /** The posting list of the vectors that have a component, given by its index from 0. */
  public static int listOf(int index) {
    return index + 2;
  }

  private static long term(int list, float weight) {
    return ((long) list << WEIGHT_BITS)
        | (Float.floatToIntBits(weight) >>> (Float.SIZE - WEIGHT_BITS));
  }

  /** The weight in a term. It is rounded towards zero, by at most one part in 32,768. */
  public static float weight(long term) {
    return Float.intBitsToFloat((int) term << (Float.SIZE - WEIGHT_BITS));
  }

  /** The keys of a posting list. */
  public static KeyRange keys(int list) {
    return new KeyRange(
        new KeyEncoder().appendLong(term(list, 0)).before(),
        new KeyEncoder().appendLong(term(list + 1, 0)).before());
  }
}
