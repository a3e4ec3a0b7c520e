package io.phenixdb.planner.plan.physical;

import io.phenixdb.storage.index.text.QueryMode;
import org.jspecify.annotations.Nullable;

/**
 * The query of a full-text search.
 *
 * @param text a constant or parameter: the query
 * @param typos whether words are found in spite of typing errors
 * @param synonyms a constant or parameter: groups of words that mean the same; null for none
 */
public record TextQueryPlan(
    QueryMode mode, Expression text, boolean typos, @Nullable Expression synonyms) {}
