/**
 * Polynomials that stand in for distributions: fitted at Chebyshev nodes, evaluated in a few
 * multiplications. Their predictions are approximate, and callers verify them. Uses nothing else.
 *
 * <p>Source: L. N. Trefethen, Approximation Theory and Approximation Practice, SIAM 2013, chapters
 * 3 and 4.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.runtime.polynomial;

import org.jspecify.annotations.NullMarked;
