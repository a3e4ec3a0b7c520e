/**
 * Values as PostgreSQL's clients send and read them: the types' OIDs, their text and binary forms,
 * pgvector's among them. Uses {@code message} and the engine's columns; knows no sessions.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.server.postgres.type;

import org.jspecify.annotations.NullMarked;
