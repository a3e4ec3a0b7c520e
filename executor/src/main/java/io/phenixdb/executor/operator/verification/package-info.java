/**
 * The operators of verification mode, which check the batches of others and perturb them.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.verification;

import org.jspecify.annotations.NullMarked;
