/**
 * {@code ./phenix bench regress}: whether a change has made a hot path slower. A fixed set of work
 * runs in a fresh process in turns with a calibration loop, and its ratios to that loop are
 * compared with those kept for the kind of machine. Uses the database through JDBC alone.
 */
@NullMarked
package io.phenixdb.benchmarks.regress;

import org.jspecify.annotations.NullMarked;
