/**
 * Tells Flyway which driver opens PhenixDB's URLs. Only Flyway loads it.
 *
 * <p>Internal: not part of the public API; it may change in any release.
 */
@NullMarked
package io.phenixdb.jdbc.flyway;

import org.jspecify.annotations.NullMarked;
