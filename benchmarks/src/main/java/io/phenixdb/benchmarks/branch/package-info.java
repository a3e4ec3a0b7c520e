/** The time and space of {@code CREATE DATABASE ... TEMPLATE}, beside PostgreSQL's. */
@NullMarked
package io.phenixdb.benchmarks.branch;

import org.jspecify.annotations.NullMarked;
