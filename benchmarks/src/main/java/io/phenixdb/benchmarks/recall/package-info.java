/**
 * Measures the memory for assistants, and what stated feedback does for {@code HYBRID_RANK} and for
 * tier policies.
 */
@NullMarked
package io.phenixdb.benchmarks.recall;

import org.jspecify.annotations.NullMarked;
