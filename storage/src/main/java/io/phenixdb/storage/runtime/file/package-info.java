/**
 * The operations on files that a database needs, behind one interface: the local file system in
 * production, a simulated disk that tears, reorders, forgets and fails in tests. Everything that a
 * database directory holds is written through here. Beside it, the text of files that people save.
 * Uses {@code error}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.runtime.file;

import org.jspecify.annotations.NullMarked;
