package io.phenixdb.storage.error;

import java.io.Serializable;

/**
 * The names of the objects that an error concerns; each is empty if there is none.
 *
 * @param schema of the table or domain
 */
public record ErrorSubject(String schema, String table, String column, String constraint)
    implements Serializable {}
