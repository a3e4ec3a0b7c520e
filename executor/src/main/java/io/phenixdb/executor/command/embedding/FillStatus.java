package io.phenixdb.executor.command.embedding;

import org.jspecify.annotations.Nullable;

/**
 * The backlog of an embedding column.
 *
 * @param waiting rows with a text and without a vector, when they were last counted
 * @param filled rows since the database was opened
 * @param failures attempts that failed since then
 * @param retryMillis when rows that failed are tried again, in milliseconds since 1970; 0 for none
 * @param problem why the last of them failed; null when none waits for that
 */
public record FillStatus(
    long tableId,
    String column,
    long waiting,
    long filled,
    long failures,
    long retryMillis,
    @Nullable String problem) {}
