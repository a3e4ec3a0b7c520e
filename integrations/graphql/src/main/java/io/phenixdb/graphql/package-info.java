/**
 * GraphQL over the tables that a session may use. {@code CatalogModel} reads the catalog, {@code
 * SchemaBuilder} derives the schema, and {@code Execution} runs one SQL statement for each field of
 * a request that selects rows.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.graphql;

import org.jspecify.annotations.NullMarked;
