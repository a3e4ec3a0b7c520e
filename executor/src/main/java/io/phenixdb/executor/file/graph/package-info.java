/**
 * Files of graphs: vertices and edges as two tables.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.file.graph;

import org.jspecify.annotations.NullMarked;
