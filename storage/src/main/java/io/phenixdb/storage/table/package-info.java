/**
 * A table's committed rows: delta chunks and segments behind one locator, key indexes, visibility,
 * scans and fetches. Written by the thread that applies commits, one at a time; read by all without
 * locks. Uses {@code delta}, {@code segment}, {@code key}, {@code effects} and the contract in
 * {@code engine}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.table;

import org.jspecify.annotations.NullMarked;
