package io.phenixdb.executor.monitor.workload;

import com.github.benmanes.caffeine.cache.Cache;
import io.phenixdb.executor.session.StatementActivity.Tenant;
import io.phenixdb.storage.runtime.memory.Caches;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/**
 * The CPU time of the statements that worked for each tenant. When there are too many tenants,
 * those with few recent statements are evicted. Thread-safe.
 */
public final class TenantTimes {
  private static final int MAX_BYTES = 16 << 20;
  private static final int ENTRY_BYTES = 200;

  private final Cache<Tenant, LongAdder> nanos =
      Caches.builder()
          .maximumWeight(MAX_BYTES)
          .<Tenant, LongAdder>weigher((tenant, _) -> ENTRY_BYTES + tenant.name().length())
          .build();

  /** Adds the time of a statement. */
  public void charge(Tenant tenant, long cpuNanos) {
    nanos.get(tenant, _ -> new LongAdder()).add(cpuNanos);
  }

  /** The sums so far. */
  public Map<Tenant, Long> cpuNanos() {
    return nanos.asMap().entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().sum(), Long::max));
  }

  void reset() {
    nanos.invalidateAll();
  }
}
