package io.phenixdb.storage.index.gpu;

import io.phenixdb.storage.index.vector.Accelerator;
import io.phenixdb.storage.index.vector.RoutingWork;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * One {@link RoutingWork} on a card: the tree is copied, and vectors go down it in batches, by the
 * kernels {@code children} and {@code descend}. Where two distances are so close that the processor
 * might order them otherwise, the vector is left undecided, so the result is the processor's.
 *
 * <p>The CPU also routes a sample of each batch, to verify the GPU's results and to estimate its
 * own time. One thread, under the lock of the {@link Gpu}.
 */
final class TreeDescent {
  private static final int BATCH_FLOATS = 1 << 22;
  private static final int BATCH_VECTORS = 1 << 14;

  /** One vector in this many is checked. */
  private static final int CHECKED = 256;

  /** Words of a vector's way, and the places in it. */
  private static final int WAY = 8;

  private static final int LEAF = 3;
  private static final int NEAREST = 4;
  private static final int SECOND = 5;
  private static final int DOUBT = 6;

  private static final int MEASURED = RoutingWork.BEAM * Tiles.WIDTH;
  private static final float TINY = 1e-30f;

  private final Card card;
  private final RoutingWork work;
  private final LongSupplier nanos;
  private final int dimension;
  private final float apart;
  private final int[] links;
  private final int levels;
  private final float[] rows;
  private final int[] ways;
  private final long tilesAddress;
  private final long linksAddress;
  private final long rowsAddress;
  private final long waysAddress;
  private final long distancesAddress;
  private long checked;
  private long checkNanos;

  /** Copies the tree into the memory. */
  TreeDescent(CardMemory memory, RoutingWork work, LongSupplier nanos) {
    this.card = memory.card();
    this.work = work;
    this.nanos = nanos;
    this.dimension = work.dimension();
    this.apart = 1 + 2 * KeyBounds.margin(dimension);
    List<RoutingWork.Branch> nodes = work.nodes();
    this.links = new int[nodes.size() * Tiles.WIDTH];
    this.levels = link(nodes, links);
    int batch = Math.min(work.count(), Math.clamp(BATCH_FLOATS / dimension, 1, BATCH_VECTORS));
    this.rows = new float[batch * dimension];
    this.ways = new int[batch * WAY];
    Tiles tiles = new Tiles(memory, dimension, nodes.size());
    this.tilesAddress = tiles.address();
    this.linksAddress = memory.words(links.length);
    this.rowsAddress = memory.words(rows.length);
    this.waysAddress = memory.words(ways.length);
    this.distancesAddress = memory.words((long) batch * MEASURED);
    card.upload(linksAddress, MemorySegment.ofArray(links), links.length);
    tiles.put(
        IntStream.range(0, links.length).filter(place -> links[place] != 0).toArray(),
        (place, out, offset) -> {
          float[] centroid = nodes.get(place / Tiles.WIDTH).centroids()[place % Tiles.WIDTH];
          System.arraycopy(centroid, 0, out, offset, dimension);
        });
  }

  /** Fills in the links of all nodes; returns the levels of the tree. */
  private static int link(List<RoutingWork.Branch> nodes, int[] links) {
    int[] depths = new int[nodes.size()];
    int levels = 0;
    for (int node = 0; node < depths.length; node++) {
      int[] own = nodes.get(node).links();
      System.arraycopy(own, 0, links, node * Tiles.WIDTH, own.length);
      levels = Math.max(levels, depths[node] + 1);
      for (int link : own) {
        if (link > 0) {
          depths[link] = depths[node] + 1;
        }
      }
    }
    return levels;
  }

  /** As {@link Accelerator#route}. */
  int[] run() {
    int[] leaves = new int[work.count()];
    int batch = ways.length / WAY;
    for (int from = 0; from < leaves.length; from += batch) {
      int count = Math.min(batch, leaves.length - from);
      for (int i = 0; i < count; i++) {
        work.read(from + i, rows, i * dimension);
      }
      descend(count);
      for (int i = 0; i < count; i++) {
        leaves[from + i] = leaf(i * WAY);
      }
      check(leaves, from, count);
    }
    return leaves;
  }

  private void descend(int count) {
    int far = Float.floatToRawIntBits(Float.POSITIVE_INFINITY);
    int[] atRoot = {0, -1, -1, -1, far, far, 0, 0};
    for (int i = 0; i < count; i++) {
      System.arraycopy(atRoot, 0, ways, i * WAY, WAY);
    }
    card.upload(rowsAddress, MemorySegment.ofArray(rows), (long) count * dimension);
    card.upload(waysAddress, MemorySegment.ofArray(ways), (long) count * WAY);
    int apartBits = Float.floatToRawIntBits(apart);
    for (int level = 0; level < levels; level++) {
      card.launch(
          Card.Kernel.CHILDREN,
          count * MEASURED,
          dimension,
          rowsAddress,
          tilesAddress,
          linksAddress,
          waysAddress,
          distancesAddress);
      card.launch(
          Card.Kernel.DESCEND, count, apartBits, linksAddress, distancesAddress, waysAddress);
    }
    card.download(waysAddress, MemorySegment.ofArray(ways), (long) count * WAY);
  }

  private int leaf(int way) {
    float nearest = Float.intBitsToFloat(ways[way + NEAREST]);
    float second = Float.intBitsToFloat(ways[way + SECOND]);
    if (ways[way + DOUBT] != 0 || nearest * apart + TINY >= second) {
      return Accelerator.UNDECIDED;
    }
    int place = ways[way + LEAF];
    if (place < 0 || place >= links.length || links[place] >= 0) {
      throw new GpuException.Mismatch("the card has named a leaf that does not exist");
    }
    return ~links[place];
  }

  private void check(int[] leaves, int from, int count) {
    long start = nanos.getAsLong();
    for (int i = 0; i < count; i += CHECKED) {
      int leaf = work.leaf(rows, i * dimension);
      if (leaves[from + i] != leaf && leaves[from + i] != Accelerator.UNDECIDED) {
        throw new GpuException.Mismatch("the card has found another leaf than the processor");
      }
      checked++;
    }
    checkNanos += nanos.getAsLong() - start;
  }

  /** What one core would have taken for all vectors, after {@link #run}. */
  double processorNanos() {
    return (double) checkNanos / checked * work.count();
  }
}
