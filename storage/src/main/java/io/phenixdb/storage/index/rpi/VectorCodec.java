package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.StructureWriter;
import java.io.IOException;

/**
 * Turns vectors into short codes relative to the centroid c of their leaf, and a query q into a
 * lookup table over them. A code stands for a vector s, so that
 *
 * <pre>  |q - x|^2  is about  |q - c|^2 + offset + slope * (q - mu) . s </pre>
 *
 * with two factors a vector. The inner product is a sum of table entries, one for each group of
 * components; a code has one byte of six bits a group. Since the table depends on the query alone,
 * it is built once a search. Immutable and thread-safe.
 */
interface VectorCodec {
  /** Components of a vector. */
  int dimension();

  /** Components of a vector in the codec's own space. */
  int codedDimension();

  /** Bytes of a code. */
  int groups();

  /** The codec for centroids of nodes, whose residuals are larger than those of vectors. */
  SignCodec routing();

  /** Takes {@link #dimension} components into the codec's space; distances stay what they are. */
  void transform(float[] vector, int offset, float[] out);

  /**
   * Encodes one vector of a leaf.
   *
   * @param vector transformed
   * @param centroid the leaf's, transformed
   * @param position of the vector in the leaf, whose codes lie in blocks of {@code groups * 64}
   * @return the squared standard error of the inner product, for a query at distance 1 from c
   */
  double encode(
      float[] vector,
      float[] centroid,
      int position,
      byte[] codes,
      float[] slopes,
      float[] offsets);

  /**
   * Builds a query's table.
   *
   * @param query transformed
   * @param table receives {@code groups * 64} entries
   * @param scratch at least {@code groups * 64} floats
   * @param scaleAndBase receives {scale, base}: the inner product is about {@code base + scale *
   *     (sum of entries)}
   */
  void table(float[] query, byte[] table, float[] scratch, float[] scaleAndBase);

  /** Writes what it was trained to. */
  void write(StructureWriter out) throws IOException;
}
