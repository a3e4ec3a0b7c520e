/** Measures which parts of the language the generators run under a judge. */
@NullMarked
package io.phenixdb.sqltests.reach;

import org.jspecify.annotations.NullMarked;
