/**
 * The contract of storage: an engine, its transactions, the readers that they hand out, and what
 * derived indexes implement. Interfaces and plain data; uses {@code batch}, {@code catalog}, {@code
 * type}, {@code error}, {@code vector} and {@code pgm}. The composition root is {@code database}.
 *
 * <p>Internal: not part of the public API, except {@link io.phenixdb.storage.engine.Durability},
 * {@link io.phenixdb.storage.engine.HotMemory}, {@link io.phenixdb.storage.engine.JournalOptions},
 * {@link io.phenixdb.storage.engine.OperationOptions}, {@link
 * io.phenixdb.storage.engine.StorageOptions}.
 */
@NullMarked
package io.phenixdb.storage.engine;

import org.jspecify.annotations.NullMarked;
