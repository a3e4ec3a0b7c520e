package io.phenixdb.executor.monitor.health;

import io.phenixdb.storage.catalog.Tier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The drift of one tenant's vectors in a column: its newest fifth against its other HOT and WARM
 * rows. No other tenant's row is read for it.
 *
 * @param tenant null for the rows without one
 * @param rowsHash tells whether the tenant still has the same rows
 */
public record TenantDrift(@Nullable String tenant, long rows, int rowsHash, Drift drift) {
  /**
   * The drift of each tenant that has enough vectors, in the order of their names.
   *
   * @param earlier results for this column, which are kept for tenants whose rows are unchanged
   */
  static List<TenantDrift> of(TenantRows tenants, int column, List<TenantDrift> earlier) {
    Comparator<@Nullable String> order = Comparator.nullsLast(Comparator.naturalOrder());
    Map<@Nullable String, LongStream.Builder> rows = new TreeMap<>(order);
    tenants.forEach(
        Set.of(Tier.HOT, Tier.WARM),
        (tenant, rowId) -> rows.computeIfAbsent(tenant, _ -> LongStream.builder()).add(rowId));
    Map<@Nullable String, TenantDrift> known = new TreeMap<>(order);
    earlier.forEach(each -> known.put(each.tenant, each));
    List<TenantDrift> all = new ArrayList<>();
    rows.forEach((tenant, ids) -> {
      tenants.check().run();
      long[] rowIds = VectorColumnSample.inOrderOfWriting(ids.build());
      int hash = Arrays.hashCode(rowIds);
      if (known.get(tenant) instanceof TenantDrift same
          && same.rows == rowIds.length
          && same.rowsHash == hash) {
        all.add(same);
      } else if (VectorColumnSample.ofNewest(tenants.table(), column, rowIds)
          instanceof VectorColumnSample sample) {
        all.add(new TenantDrift(tenant, rowIds.length, hash, Drift.of(sample)));
      }
    });
    return all;
  }
}
