/** The report of a run: the table, the JSON file and the machine. */
@NullMarked
package io.phenixdb.benchmarks.report;

import org.jspecify.annotations.NullMarked;
