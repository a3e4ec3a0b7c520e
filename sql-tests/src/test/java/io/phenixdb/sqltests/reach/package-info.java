/**
 * Measures which parts of the language the generators run under a judge. The parts come from the
 * parser's classes, the grammar and the function registry.
 */
@NullMarked
package io.phenixdb.sqltests.reach;

import org.jspecify.annotations.NullMarked;
