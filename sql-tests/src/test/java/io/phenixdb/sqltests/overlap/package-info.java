/** Overlaps every pair of statement kinds, and compares the result with their serial orders. */
@NullMarked
package io.phenixdb.sqltests.overlap;

import org.jspecify.annotations.NullMarked;
