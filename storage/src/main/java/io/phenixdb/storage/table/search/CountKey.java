package io.phenixdb.storage.table.search;

import io.phenixdb.storage.engine.read.LearnedEdges;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The key of a row of a {@link io.phenixdb.storage.catalog.LearnedTable}. Its arrays are not to be
 * changed.
 */
public record CountKey(byte[] source, byte[] destination) {
  /** The key of the row that tells how well the half-lives did for a tenant. */
  public static CountKey ofHalfLives(long tenant) {
    return new CountKey(
        new byte[0],
        tenant == LearnedEdges.ONLY_TENANT
            ? new byte[0]
            : ByteBuffer.allocate(Long.BYTES).putLong(tenant).array());
  }

  /** Whether its row counts the uses of an edge. */
  public boolean isOfEdge() {
    return source.length > 0;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof CountKey key
        && Arrays.equals(source, key.source)
        && Arrays.equals(destination, key.destination);
  }

  @Override
  public int hashCode() {
    return 1_000_003 * Arrays.hashCode(source) + Arrays.hashCode(destination);
  }
}
