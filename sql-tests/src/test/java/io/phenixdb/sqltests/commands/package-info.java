/**
 * Generates sequences of definitions and utility statements from the rules in the resource folder
 * {@code commands}. PostgreSQL 18 judges each statement and its effects.
 */
@NullMarked
package io.phenixdb.sqltests.commands;

import org.jspecify.annotations.NullMarked;
