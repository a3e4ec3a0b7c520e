/**
 * Mirrors: the rows of a tier once more as Parquet files, which other programs read. Answers of
 * this database never depend on them. {@code TierMirrors} looks after all of them, {@code
 * TableMirror} after that of one table; {@code iceberg} says what the files that tell of the others
 * hold.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.file.mirror;

import org.jspecify.annotations.NullMarked;
