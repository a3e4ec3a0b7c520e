/** The benchmark interface, the list of benchmarks, and their scales. */
@NullMarked
package io.phenixdb.benchmarks.suite;

import org.jspecify.annotations.NullMarked;
