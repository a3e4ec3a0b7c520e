/**
 * Documents with embeddings and metadata in a table, and conversations in another, over JDBC alone:
 * what the stores for LangChain4j and Spring AI have in common.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.documents;

import org.jspecify.annotations.NullMarked;
