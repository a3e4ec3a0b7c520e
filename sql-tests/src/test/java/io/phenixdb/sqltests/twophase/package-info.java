/** Two-phase commit under restarts, failovers and a real transaction manager. */
@NullMarked
package io.phenixdb.sqltests.twophase;

import org.jspecify.annotations.NullMarked;
