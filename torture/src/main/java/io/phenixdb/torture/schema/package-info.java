/**
 * The schema change campaign: random ALTER statements over columns of every type, compared with a
 * model after each step and after checkpoints, reopening, restores and reloaded dumps.
 */
@NullMarked
package io.phenixdb.torture.schema;

import org.jspecify.annotations.NullMarked;
