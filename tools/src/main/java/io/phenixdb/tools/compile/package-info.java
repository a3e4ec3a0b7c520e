/** Incremental compilation into Maven's own output folders. Uses {@code project}. */
@NullMarked
package io.phenixdb.tools.compile;

import org.jspecify.annotations.NullMarked;
