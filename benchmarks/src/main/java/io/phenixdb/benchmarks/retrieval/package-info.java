/**
 * Searches inside larger queries, beside PostgreSQL with pgvector.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.benchmarks.retrieval;

import org.jspecify.annotations.NullMarked;
