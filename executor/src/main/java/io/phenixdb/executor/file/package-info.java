/**
 * Files as tables: which files a statement means, what kind of file each is, and its rows. Enters:
 * a {@code FileRequest} of the planner; leaves: a {@code FileTable} with columns and types, whose
 * rows come batch by batch. A kind of file is a {@code FileFormat}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.file;

import org.jspecify.annotations.NullMarked;
