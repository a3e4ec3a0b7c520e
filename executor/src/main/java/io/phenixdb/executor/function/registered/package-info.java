/**
 * Runs the functions of {@code executor.udf}: converts values between columns and Java objects,
 * translates exceptions, and hands declarations to the planner.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.function.registered;

import org.jspecify.annotations.NullMarked;
