package io.phenixdb.planner.physical;

import io.phenixdb.planner.expression.Expression;
import io.phenixdb.storage.text.QueryMode;
import org.jspecify.annotations.Nullable;

/**
 * What a search by words looks for.
 *
 * @param text a constant or parameter: the query
 * @param typos whether words are found in spite of typing errors
 * @param synonyms a constant or parameter: groups of words that mean the same; null for none
 */
public record TextQueryPlan(
    QueryMode mode, Expression text, boolean typos, @Nullable Expression synonyms) {}
