/**
 * Statements about roles and privileges. Made by the grammar in {@code access.ftl}; uses the syntax
 * tree.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.parser.access;

import org.jspecify.annotations.NullMarked;
