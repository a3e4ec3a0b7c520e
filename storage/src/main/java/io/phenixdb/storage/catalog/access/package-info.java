/**
 * Who may do what: roles, memberships, owners and privileges as immutable data of the catalog, and
 * the verifiers of passwords. Knows objects by their ids alone; uses the error registry.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.catalog.access;

import org.jspecify.annotations.NullMarked;
