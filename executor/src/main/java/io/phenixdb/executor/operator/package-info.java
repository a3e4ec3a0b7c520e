/**
 * What every operator is and runs in: compiled operators, the execution context, memory budget,
 * cancellation, and the operators that need no state of their own. Enters: a compiled plan and an
 * {@link io.phenixdb.executor.operator.ExecutionContext}; leaves: batches. Uses {@code expression},
 * {@code value}, {@code explain} and storage's facades.
 *
 * <p>No code is generated. Inner loops avoid unpredictable branches, copies and new arrays instead.
 * An expression may be evaluated for rows that a filter has excluded; if that fails, the batch is
 * evaluated again without them.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator;

import org.jspecify.annotations.NullMarked;
