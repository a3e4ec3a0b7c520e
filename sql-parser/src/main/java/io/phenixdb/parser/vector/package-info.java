/**
 * Vectors in expressions: distance operators and functions, literals, and FETCH with an accuracy.
 *
 * <p>{@link io.phenixdb.parser.vector.AccurateFetch} stands as the fetch of a {@code SqlOrderBy}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.parser.vector;

import org.jspecify.annotations.NullMarked;
