/**
 * Adapters that let the readers of a shard be used from another node. They return pages instead of
 * single rows, and results instead of filling their callers' arrays.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.cluster.proxy;

import org.jspecify.annotations.NullMarked;
