package io.phenixdb.storage.catalog.access;

/**
 * Whether the policies of a table are in force.
 *
 * @param enabled for everybody but superusers and the owner
 * @param forced for the owner too, when enabled
 */
public record RowSecurity(long tableId, boolean enabled, boolean forced) {}
