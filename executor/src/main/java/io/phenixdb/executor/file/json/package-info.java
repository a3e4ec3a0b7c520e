/**
 * JSON as rows: arrays of objects and objects one behind the other, a column for each member.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.file.json;

import org.jspecify.annotations.NullMarked;
