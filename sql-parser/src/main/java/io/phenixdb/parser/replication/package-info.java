/**
 * The statements about publications.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.parser.replication;

import org.jspecify.annotations.NullMarked;
