/**
 * {@code ./phenix bench features}: the time of every function, kind of statement and interface at
 * two sizes, beside a peer where one has the feature.
 *
 * <p>Each group of features builds {@link io.phenixdb.benchmarks.features.Cycle}s of steps. {@link
 * io.phenixdb.benchmarks.features.Contest} times them and compares their answers, and {@link
 * io.phenixdb.benchmarks.features.FeatureReport} prints the figures.
 */
@NullMarked
package io.phenixdb.benchmarks.features;

import org.jspecify.annotations.NullMarked;
