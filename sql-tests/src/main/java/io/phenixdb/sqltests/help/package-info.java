/** Keeps the pages of command-line help equal to what the commands print. */
@NullMarked
package io.phenixdb.sqltests.help;

import org.jspecify.annotations.NullMarked;
