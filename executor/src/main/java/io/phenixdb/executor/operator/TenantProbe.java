package io.phenixdb.executor.operator;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TenantColumns;
import io.phenixdb.storage.error.DatabaseException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tells a statement for which tenant one of its plans runs, so that the tenant is charged its CPU
 * time. Thread-safe.
 */
public final class TenantProbe {
  /** The probe of a part of a plan, which tells nothing. */
  public static final TenantProbe NONE = new TenantProbe(_ -> null);

  private final Function<Catalog, @Nullable Source> finder;
  private volatile @Nullable Found found;

  /** A table with a tenant column, and the constant that names the tenant. */
  public record Source(long tableId, Evaluator value) {}

  private record Found(long catalogVersion, @Nullable Source source) {}

  /** A probe that looks for its source once in each version of the catalog. */
  public TenantProbe(Function<Catalog, @Nullable Source> finder) {
    this.finder = finder;
  }

  /** Names the tenant of a run, unless the statement has one or needs none. */
  public void tell(ExecutionContext context) {
    if (this == NONE
        || !context.progress().wantsTenant()
        || !(source(context.transaction().catalog()) instanceof Source source)) {
      return;
    }
    try {
      if (TenantColumns.name(source.value().single(context), 0) instanceof String tenant) {
        context.progress().worksFor(source.tableId(), tenant);
      }
    } catch (DatabaseException _) {
      // The plan raises the error itself if a row reaches the value.
    }
  }

  private @Nullable Source source(Catalog catalog) {
    Found known = found;
    if (known == null || known.catalogVersion() != catalog.version()) {
      known = new Found(catalog.version(), finder.apply(catalog));
      found = known;
    }
    return known.source();
  }
}
