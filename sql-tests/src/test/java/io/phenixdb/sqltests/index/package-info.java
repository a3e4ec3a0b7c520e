/** Compares every access path through an index with a scan of the same rows. */
@NullMarked
package io.phenixdb.sqltests.index;

import org.jspecify.annotations.NullMarked;
