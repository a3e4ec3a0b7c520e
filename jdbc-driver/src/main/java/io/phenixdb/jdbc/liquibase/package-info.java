/**
 * Tells Liquibase which driver opens PhenixDB's URLs. Only Liquibase loads it.
 *
 * <p>Internal: not part of the public API; it may change in any release.
 */
@NullMarked
package io.phenixdb.jdbc.liquibase;

import org.jspecify.annotations.NullMarked;
