package io.phenixdb.storage.catalog;

import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.RowPolicies;
import java.lang.ref.WeakReference;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The lookups that a computation made in a catalog, with their results, including the names that it
 * did not find. What it computed is valid in every catalog that gives the same results.
 * Thread-safe.
 *
 * <p>The recording is a dynamic proxy, so that no method of {@link Catalog} can be missed.
 */
public final class CatalogReads {
  private final List<Read> reads;

  /** The catalog in which the results were last confirmed. */
  private volatile WeakReference<Catalog> confirmed;

  private record Read(Function<Catalog, ?> lookup, @Nullable Object result) {}

  /** A value and the lookups that it depends on. */
  public record Computed<T>(T value, CatalogReads reads) {}

  private CatalogReads(List<Read> reads, Catalog catalog) {
    this.reads = reads;
    this.confirmed = new WeakReference<>(catalog);
  }

  /**
   * Runs a computation, which must read the catalog only through its argument and only until it
   * returns.
   */
  public static <T> Computed<T> during(Catalog catalog, Function<Catalog, T> computation) {
    Recorder recorder = new Recorder(catalog);
    Catalog proxy =
        (Catalog)
            Proxy.newProxyInstance(
                Catalog.class.getClassLoader(),
                new Class<?>[] {Catalog.class},
                (_, method, arguments) -> recorder.call(method, arguments));
    T value = computation.apply(proxy);
    return new Computed<>(value, new CatalogReads(recorder.finish(), catalog));
  }

  /**
   * Whether a catalog of the same database, or of a branch of the same template, gives the same
   * results.
   */
  public boolean holdIn(Catalog catalog) {
    if (confirmed.refersTo(catalog)) {
      return true;
    }
    // In their order: a lookup may rely on what the earlier ones have found.
    for (Read read : reads) {
      if (!Objects.equals(read.result, read.lookup.apply(catalog))) {
        return false;
      }
    }
    confirmed = new WeakReference<>(catalog);
    return true;
  }

  private record Call(Method method, List<Object> arguments)
      implements Function<Catalog, @Nullable Object> {
    @Override
    public @Nullable Object apply(Catalog catalog) {
      try {
        return method.invoke(catalog, arguments.toArray());
      } catch (InvocationTargetException e) {
        if (e.getCause() instanceof Error error) {
          throw error;
        }
        throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
      } catch (IllegalAccessException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  private static final class Recorder {
    private final Catalog catalog;
    private final Map<Function<Catalog, ?>, Read> reads = new LinkedHashMap<>();

    Recorder(Catalog catalog) {
      this.catalog = catalog;
    }

    @Nullable Object call(Method method, Object @Nullable [] arguments) {
      if (method.getReturnType() == AccessControl.class) {
        return catalog.access().observedBy(lookup -> read(other -> lookup.apply(other.access())));
      }
      if (method.getReturnType() == RowPolicies.class) {
        return catalog
            .rowPolicies()
            .observedBy(lookup -> read(other -> lookup.apply(other.rowPolicies())));
      }
      return read(new Call(method, arguments == null ? List.of() : Arrays.asList(arguments)));
    }

    private synchronized @Nullable Object read(Function<Catalog, ?> lookup) {
      Object result = lookup.apply(catalog);
      reads.putIfAbsent(lookup, new Read(lookup, result));
      return result;
    }

    synchronized List<Read> finish() {
      return List.copyOf(reads.values());
    }
  }
}
