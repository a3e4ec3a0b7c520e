/**
 * Summaries of many values that can be stored as bytes and merged later: percentiles, distinct
 * counts, time-weighted averages. Their format is docs/formats/summaries.md. Uses {@code value},
 * {@code sort} and the library hash4j.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.summary;

import org.jspecify.annotations.NullMarked;
