/**
 * Access control data of the catalog: roles, memberships, owners, privileges and password
 * verifiers. It is immutable, refers to objects by id, and uses the error registry.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.catalog.access;

import org.jspecify.annotations.NullMarked;
