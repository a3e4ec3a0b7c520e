package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.IndexSpace;
import io.phenixdb.storage.index.vector.Ranking;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import io.phenixdb.storage.index.vector.TableVectors;
import io.phenixdb.storage.index.vector.VectorStore;
import io.phenixdb.storage.kernel.NibbleKernels;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Four-bit codes of all components of an index's COLD rows. Their estimates err several times less
 * than those of the tree, so a search fetches little more than the blocks of its result. They are
 * optional: a row without a code keeps the tree's estimate.
 *
 * <p>Thread-safe. One thread at a time calls {@link #maintain}. This object's lock guards changes
 * to the nodes and codes.
 */
public final class ColdCodes {
  /** A code of a shorter vector would take over a third of the vector's size. */
  private static final int MIN_DIMENSION = 32;

  private static final int STEP_ROWS = 1 << 17;
  private static final int READ_TOGETHER = Long.SIZE;
  private static final int TOMBSTONE_SHARE = 5;
  private static final long[] NO_ROWS = {};

  private final VectorStore store;
  private final GraphBudget budget;
  private final AtomicLong changes = new AtomicLong();
  private volatile @Nullable Coded coded;

  /** The {@link TableVectors#coldVersion} whose rows have their codes. */
  private volatile long encodedVersion;

  // Of the thread that maintains: the rows of a version that lacked codes, block after block.
  private long dueVersion;
  private long[] due = NO_ROWS;
  private int nextDue;

  private record Coded(IndexSpace space, CodeSpace codeSpace, Nodes nodes, Records codes) {
    Coded(IndexSpace space, CodeSpace codeSpace, Nodes nodes) {
      this(space, codeSpace, nodes, new Records(Codes.intsPerCode(codeSpace.codeLength())));
    }

    CodeEstimator newEstimator() {
      return new CodeEstimator(space, codeSpace, codes);
    }

    /** Only DOT has images that depend on the bound of the norms. */
    boolean fits(IndexSpace other) {
      return space.distance() != Distance.DOT || space.equals(other);
    }
  }

  /** The estimates for one query. Confined to one thread. */
  public static final class Estimates {
    private final Nodes nodes;
    private final CodeEstimator estimator;
    private final int[] node = new int[1];
    private final float[] estimate = new float[1];

    private Estimates(Coded coded) {
      this.nodes = coded.nodes;
      this.estimator = coded.newEstimator();
    }

    /** The estimate of a row's squared distance; not finite if there is none. */
    public float squaredDistance(long rowId) {
      node[0] = nodes.find(rowId);
      if (node[0] == Nodes.NONE) {
        return Float.NaN;
      }
      estimator.estimate(node, 1, estimate);
      return estimate[0];
    }

    /** The standard error of the estimates near a squared distance. */
    public float error(float squaredDistance) {
      return (float) estimator.leastError(squaredDistance);
    }
  }

  /** No codes yet. They share the budget of the proximity graphs. */
  public ColdCodes(VectorStore store, GraphBudget budget) {
    this.store = store;
    this.budget = budget;
  }

  /** The estimates for a query in the tree's space, or null if there are no codes for it. */
  public @Nullable Estimates estimates(Ranking query, IndexSpace space) {
    if (coded instanceof Coded present && present.fits(space)) {
      Estimates estimates = new Estimates(present);
      return estimates.estimator.aim(query) ? estimates : null;
    }
    return null;
  }

  /** The rows that have a code. */
  public int size() {
    return coded instanceof Coded present ? present.nodes.count() - present.nodes.tombstones() : 0;
  }

  /** Whether {@link #maintain} has seen all rows that are COLD. */
  public boolean isReady() {
    return !serves(store.dimension()) || encodedVersion == store.vectors().coldVersion();
  }

  /** Whether vectors of a dimension get codes. */
  public static boolean serves(int dimension) {
    return dimension >= MIN_DIMENSION && dimension < NibbleKernels.MAX_COMPONENTS;
  }

  /** See {@link VectorIndex#structureChanges}. */
  public long changes() {
    return changes.get();
  }

  /** Bytes on the heap. */
  public long memoryBytes() {
    return coded instanceof Coded present ? present.nodes.memoryBytes() : 0;
  }

  /** Notes that a row leaves the store. */
  public synchronized void removed(long rowId) {
    if (coded instanceof Coded present) {
      present.nodes.remove(rowId);
    }
  }

  /** Discards the codes. */
  public synchronized void drop() {
    coded = null;
    encodedVersion = 0;
    budget.reserve(this, 0);
  }

  /**
   * Encodes a bounded number of the rows that have become COLD, and reads each of their blocks
   * once.
   *
   * @param space that of the tree
   * @param mean gives a point near the middle of the vectors' images
   */
  public void maintain(IndexSpace space, Supplier<float[]> mean) {
    long version = serves(store.dimension()) ? store.vectors().coldVersion() : 0;
    if (coded instanceof Coded present) {
      if (version == 0 || !present.fits(space)) {
        changes.addAndGet(size());
        drop();
      } else if (present.nodes.tombstones() > present.nodes.count() / TOMBSTONE_SHARE) {
        serve(withoutTombstones(present));
      }
    }
    if (version == 0 || version == encodedVersion) {
      encodedVersion = version;
      due = NO_ROWS;
      return;
    }
    if (coded == null || nextDue >= due.length) {
      listDueRows(version, space);
    }
    if (due.length > 0) {
      if (coded == null) {
        CodeSpace codeSpace = CodeSpace.around(mean.get(), new SplittableRandom(due.length));
        coded = new Coded(space, codeSpace, new Nodes());
      }
      encodeUpTo(Math.min(due.length, nextDue + STEP_ROWS));
    }
    if (nextDue == due.length) {
      encodedVersion = dueVersion;
      due = NO_ROWS;
    }
  }

  /** Lists none if their codes would exceed the budget. */
  private void listDueRows(long version, IndexSpace space) {
    TableVectors vectors = store.vectors();
    Nodes nodes = coded instanceof Coded present ? present.nodes : new Nodes();
    long[] rowIds =
        vectors
            .inReadingOrder(
                store
                    .rowIds()
                    .filter(id -> nodes.find(id) == Nodes.NONE && vectors.coldBlock(id) != null))
            .toArray();
    long rows = (long) nodes.count() + rowIds.length;
    long bytes = rows * Integer.BYTES * Codes.intsPerCode(CodeSpace.lengthFor(space.dimension()));
    boolean fits = rows < NodeKey.MAX_NODES && budget.allows(this, bytes);
    if (fits) {
      budget.reserve(this, bytes);
    }
    due = fits ? rowIds : NO_ROWS;
    nextDue = 0;
    dueVersion = version;
  }

  private void encodeUpTo(int end) {
    if (!(coded instanceof Coded target)) {
      return;
    }
    int dimension = store.dimension();
    float[] values = new float[READ_TOGETHER * dimension];
    CodeEstimator encoder = target.newEstimator();
    while (nextDue < end) {
      int count = Math.min(READ_TOGETHER, end - nextDue);
      long found = store.vectors().read(due, nextDue, count, dimension, values);
      synchronized (this) {
        target.codes.reserve(target.nodes.count() + count);
        for (int i = 0; i < count; i++) {
          if ((found & 1L << i) != 0 && store.find(due[nextDue + i]) >= 0) {
            encoder.encode(target.nodes.count(), values, i * dimension);
            target.nodes.add(due[nextDue + i]);
          }
        }
      }
      nextDue += count;
      changes.addAndGet(count);
    }
  }

  private static Coded withoutTombstones(Coded old) {
    Coded copy = new Coded(old.space, old.codeSpace, new Nodes());
    int[] code = new int[old.codes.stride()];
    for (int node = 0; node < old.nodes.count(); node++) {
      long rowId = old.nodes.rowId(node);
      if (rowId != VectorStore.EMPTY) {
        old.codes.read(node, code, 0);
        copy.codes.reserve(copy.nodes.count() + 1);
        copy.codes.write(copy.nodes.count(), code, 0, code.length);
        copy.nodes.add(rowId);
      }
    }
    return copy;
  }

  /** Lets codes serve, less those of the rows that have left the store. */
  private synchronized void serve(Coded next) {
    next.nodes.compareWith(store, next.nodes::remove, _ -> {});
    budget.reserve(this, (long) next.nodes.count() * next.codes.stride() * Integer.BYTES);
    coded = next;
  }

  /** Writes the codes. Writers wait only while the pages are listed. */
  public void save(StructureWriter out) throws IOException {
    Coded saved;
    int count = 0;
    long version;
    synchronized (this) {
      saved = coded;
      version = encodedVersion;
      if (saved != null) {
        count = saved.nodes.count();
        saved.codes.save(out, count);
      }
    }
    out.writeInt(saved == null ? 0 : 1);
    if (saved != null) {
      out.writeLong(version);
      out.writeDouble(saved.space.squaredNormBound());
      saved.codeSpace.write(out);
      saved.nodes.save(out, count);
    }
  }

  /** Reads what was saved, after the store has got its rows. */
  public void restore(StructureReader in, Distance distance) {
    if (in.readInt(0, 1) == 1) {
      long version = in.readLong();
      IndexSpace space = new IndexSpace(distance, store.dimension(), (float) in.readDouble());
      Coded saved = new Coded(space, CodeSpace.read(in, space.dimension()), Nodes.read(in));
      saved.codes.restore(in, saved.nodes.count());
      serve(saved);
      encodedVersion = version;
    }
  }
}
