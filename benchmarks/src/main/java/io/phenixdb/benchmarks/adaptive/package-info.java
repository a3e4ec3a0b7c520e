/**
 * What placing rows by use saves: traces of accesses, replayed over a table whose rows stay where
 * they are, and again while they are placed. And what edges learn from the walks of people.
 */
@NullMarked
package io.phenixdb.benchmarks.adaptive;

import org.jspecify.annotations.NullMarked;
