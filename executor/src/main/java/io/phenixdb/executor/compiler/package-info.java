/**
 * The compiler: from physical plans and expressions to operators and evaluators. Uses every other
 * package that runs plans; only sessions use it.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.compiler;

import org.jspecify.annotations.NullMarked;
