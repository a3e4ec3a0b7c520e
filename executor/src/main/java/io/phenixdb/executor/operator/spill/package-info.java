/**
 * Temporary files: where operators put rows that do not fit their memory. A file lives as long as
 * its statement; its form is private to this process. Uses {@code value}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.spill;

import org.jspecify.annotations.NullMarked;
