/**
 * The interface of storage: the engine, its options and its transactions. It is implemented in
 * {@code database}.
 *
 * <p>Internal: not part of the public API, except {@link io.phenixdb.storage.engine.Durability},
 * {@link io.phenixdb.storage.engine.HotMemory}, {@link io.phenixdb.storage.engine.JournalOptions},
 * {@link io.phenixdb.storage.engine.OperationOptions}, {@link
 * io.phenixdb.storage.engine.StorageOptions}.
 */
@NullMarked
package io.phenixdb.storage.engine;

import org.jspecify.annotations.NullMarked;
