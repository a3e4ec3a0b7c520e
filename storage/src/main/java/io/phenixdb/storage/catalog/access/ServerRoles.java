package io.phenixdb.storage.catalog.access;

/**
 * The roles of a server with several databases at one moment. Statements in every database see them
 * in place of those that the database has stored. Immutable.
 *
 * @param number from 1 on; it grows with each change while the server runs
 * @param source only its roles count
 */
public record ServerRoles(long number, AccessControl source) {}
