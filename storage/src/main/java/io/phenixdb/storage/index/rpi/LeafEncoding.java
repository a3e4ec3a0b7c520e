package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.IndexSpace;
import io.phenixdb.storage.index.vector.VectorStore;
import io.phenixdb.storage.kernel.VectorKernels;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Encodes stored vectors for leaves: the codec with its scratch arrays. Confined to one thread. */
final class LeafEncoding {
  private final VectorStore store;
  private final IndexSpace space;
  private final VectorCodec codec;
  private final float[] image;
  private final float[] transformed;
  private final float[] centroid;

  LeafEncoding(VectorStore store, IndexSpace space, VectorCodec codec) {
    this.store = store;
    this.space = space;
    this.codec = codec;
    this.image = new float[space.dimension()];
    this.transformed = new float[codec.codedDimension()];
    this.centroid = new float[codec.codedDimension()];
  }

  VectorStore store() {
    return store;
  }

  IndexSpace space() {
    return space;
  }

  VectorCodec codec() {
    return codec;
  }

  /** The centroid, in index space, that following vectors are encoded against. */
  void startLeaf(float[] leafCentroid) {
    codec.transform(leafCentroid, 0, centroid);
  }

  /** Encodes a slot's vector; see {@link VectorCodec#encode}. */
  double encode(int slot, int position, byte[] codes, float[] slopes, float[] offsets) {
    space.project(store, slot, image, 0);
    codec.transform(image, 0, transformed);
    return codec.encode(transformed, centroid, position, codes, slopes, offsets);
  }

  /** The mean of some slots' vectors in index space. */
  float[] mean(int[] slots, int from, int to) {
    return space.mean(store, slots, from, to);
  }

  /** The codes of a node's children by their centroids, or null where they do not pay. */
  @Nullable ChildCodes codes(float[] nodeCentroid, float[][] children) {
    if (space.dimension() < ChildCodes.FROM_DIMENSION) {
      return null;
    }
    SignCodec routing = codec.routing();
    byte[] codes = new byte[routing.groups() * VectorKernels.BLOCK];
    float[] slopes = new float[VectorKernels.BLOCK];
    float[] offsets = new float[VectorKernels.BLOCK];
    Arrays.fill(offsets, children.length, offsets.length, Float.POSITIVE_INFINITY);
    float[] parent = new float[routing.codedDimension()];
    float[] child = new float[routing.codedDimension()];
    routing.transform(nodeCentroid, 0, parent);
    for (int i = 0; i < children.length; i++) {
      routing.transform(children[i], 0, child);
      routing.encode(child, parent, i, codes, slopes, offsets);
    }
    return new ChildCodes(codes, slopes, offsets);
  }
}
