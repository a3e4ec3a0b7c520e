/**
 * The commands {@code ./phenix try} and {@code ./phenix test}. Maven resolves the class paths and
 * generates the parser; these tools compile what has changed and run tests in reused JVMs.
 */
@NullMarked
package io.phenixdb.tools;

import org.jspecify.annotations.NullMarked;
