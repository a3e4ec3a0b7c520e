/**
 * The composition root of storage: opening a database, its engine, recovery, checkpoints and
 * background work. Uses every other package of the module; nothing in the module uses it.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.database;

import org.jspecify.annotations.NullMarked;
