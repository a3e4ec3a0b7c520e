/**
 * Names and types of a statement: the validator, and the translation of its errors.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.validate;

import org.jspecify.annotations.NullMarked;
