/**
 * The parts of the language, which come from the parser's classes, the grammar and the function
 * registry, and the parts that given statements use. Tests and benchmarks check their coverage
 * against them.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.sqltests.language;

import org.jspecify.annotations.NullMarked;
