package io.phenixdb.executor.system.postgres;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What PostgreSQL's object address functions say of an object.
 *
 * @param type such as {@code table column}
 * @param schema in SQL; null for an object that is in none
 * @param name in SQL; null unless it identifies the object within its schema
 * @param identity does not depend on the search path
 * @param description for people, with names as the session writes them
 * @param names the parts of its qualified name
 * @param arguments the types of a function's arguments
 */
record ObjectIdentity(
    String type,
    @Nullable String schema,
    @Nullable String name,
    String identity,
    String description,
    List<String> names,
    List<String> arguments) {}
