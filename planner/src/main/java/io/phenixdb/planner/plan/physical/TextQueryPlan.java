package io.phenixdb.planner.plan.physical;

import io.phenixdb.storage.index.text.QueryMode;
import io.phenixdb.storage.runtime.protocol.NotSent;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The query of a full-text search.
 *
 * @param text a constant or parameter: the query
 * @param typos whether words are found in spite of typing errors
 * @param synonyms a constant or parameter: groups of words that mean the same; null for none
 * @param tenants constant arrays of texts; only the tenants in all of them weigh the words. A
 *     fragment has none, and gets the weights instead.
 */
public record TextQueryPlan(
    QueryMode mode,
    Expression text,
    boolean typos,
    @Nullable Expression synonyms,
    @NotSent List<Expression> tenants) {
  public TextQueryPlan {
    tenants = tenants == null ? List.of() : List.copyOf(tenants);
  }

  /** All of its expressions. */
  Stream<@Nullable Expression> expressions() {
    return Stream.concat(Stream.of(text, synonyms), tenants.stream());
  }
}
