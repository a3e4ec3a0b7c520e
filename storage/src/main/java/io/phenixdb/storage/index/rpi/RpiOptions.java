package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.index.proximity.GraphBudget;
import io.phenixdb.storage.index.proximity.GraphOptions;
import io.phenixdb.storage.index.vector.IndexOptions;
import io.phenixdb.storage.index.vector.StructureReader;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The settings of an RPI index.
 *
 * @param fanout most children of an inner node, 4 to 64
 * @param graph those of the proximity graph beside the tree
 */
public record RpiOptions(int fanout, GraphOptions graph) {
  private static final int LEAST_FANOUT = 4;
  private static final int TARGET_LEAF = 256;

  /** What an index has unless something else is written. */
  public static RpiOptions defaults() {
    return of(Map.of());
  }

  /** The default tree beside a graph. */
  public static RpiOptions with(GraphOptions graph) {
    return new RpiOptions(InnerNode.MAX_CHILDREN, graph);
  }

  TreeMethod method() {
    return new Method();
  }

  /**
   * The settings as written; what is not written has its default.
   *
   * @throws DatabaseException 22023 for one that is unknown or out of range
   */
  public static RpiOptions of(Map<String, String> written) {
    return of(written, GraphBudget.ofMachine());
  }

  /** The same for an index that shares the memory for graphs with others. */
  public static RpiOptions of(Map<String, String> written, GraphBudget graphs) {
    IndexOptions options = IndexOptions.of("an RPI index", written, List.of("fanout", "graph"));
    return new RpiOptions(
        options.number("fanout", LEAST_FANOUT, InnerNode.MAX_CHILDREN, InnerNode.MAX_CHILDREN),
        GraphOptions.defaults(options.number("graph", 0, 1, 1) == 1 ? graphs : new GraphBudget(0)));
  }

  private final class Method implements TreeMethod {
    @Override
    public TreeShape shape(long vectors) {
      return new TreeShape(fanout, TARGET_LEAF);
    }

    @Override
    public VectorCodec train(int dimension, float[] mean, Supplier<float[]> residuals) {
      return new SignCodec(dimension, mean);
    }

    @Override
    public GraphOptions graph() {
      return graph;
    }

    @Override
    public VectorCodec read(StructureReader in, int dimension) {
      return SignCodec.read(in, dimension);
    }
  }
}
