/**
 * The binder: turns a syntax tree into relational algebra, and resolves names and types on the way.
 * Its parts, from the bottom up, are {@code scope} (names and column ids), {@code value} (types,
 * operators and functions), {@code expression}, the clauses {@code time}, {@code continuous} and
 * {@code search}, and {@code query}. The rules are those of PostgreSQL's chapter "Type Conversion".
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.binder;

import org.jspecify.annotations.NullMarked;
