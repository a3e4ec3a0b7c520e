package io.phenixdb.cluster.proxy;

import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.runtime.protocol.MethodId;
import java.util.Arrays;

/** A search's filter that is evaluated on another node. */
record RemoteFilter(Service service) implements BatchFilter {
  /** The filter as it is called over the network. */
  interface Service {
    @MethodId(1645618883)
    int[] accepted(long[] rowIds);

    @MethodId(788128455)
    double share();
  }

  @Override
  public int accepted(long[] rowIds, int count, int[] positions) {
    int[] accepted = service.accepted(Arrays.copyOf(rowIds, count));
    System.arraycopy(accepted, 0, positions, 0, accepted.length);
    return accepted.length;
  }

  @Override
  public double share() {
    return service.share();
  }

  record Server(BatchFilter filter) implements Service {
    @Override
    public int[] accepted(long[] rowIds) {
      int[] positions = new int[rowIds.length];
      return Arrays.copyOf(positions, filter.accepted(rowIds, rowIds.length, positions));
    }

    @Override
    public double share() {
      return filter.share();
    }
  }
}
