package io.phenixdb.executor.setting;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The settings by which users of pgvector raise the recall of their searches. Stateless. */
public final class SearchEffort {
  public static final String EF_SEARCH = "hnsw.ef_search";
  public static final String PROBES = "ivfflat.probes";

  private static final int ROWS_FOR_A_PROBE = 10;
  private static final int MAX_ROWS = 100_000;

  private SearchEffort() {}

  /**
   * The nearest rows that every vector search covers at least; 0 if neither setting has a number.
   *
   * @param settings gives null for one without a value
   */
  public static int rows(Function<String, @Nullable String> settings) {
    return (int)
        Math.min(
            MAX_ROWS,
            Math.max(
                number(settings.apply(EF_SEARCH)),
                ROWS_FOR_A_PROBE * number(settings.apply(PROBES))));
  }

  private static long number(@Nullable String value) {
    return value != null && value.strip().matches("\\d{1,9}") ? Long.parseLong(value.strip()) : 0;
  }
}
