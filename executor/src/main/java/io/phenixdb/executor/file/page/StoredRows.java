package io.phenixdb.executor.file.page;

import io.phenixdb.storage.column.batch.ColumnVector;
import org.jspecify.annotations.Nullable;

/**
 * Some rows of a flat column, as a file stores them. The receiver owns all but a dictionary.
 *
 * @param values a {@link BytesColumn} for byte arrays; else a {@link LongColumn} of integers,
 *     booleans or the bits of floats. A NULL has 0 or no bytes.
 * @param codes null if {@code values} has the rows; else for each row its position in {@code
 *     values}, which is the chunk's dictionary, and 0 for NULL
 * @param nulls the bitmap of NULLs, or null
 */
@SuppressWarnings("ArrayRecordComponent")
public record StoredRows(ColumnVector values, int @Nullable [] codes, long @Nullable [] nulls) {}
