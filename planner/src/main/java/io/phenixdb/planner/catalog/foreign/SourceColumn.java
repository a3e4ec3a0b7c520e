package io.phenixdb.planner.catalog.foreign;

import io.phenixdb.storage.column.type.DataType;

/**
 * A column as its source describes it.
 *
 * @param typeName the source's name of its type in lower case, without a length
 * @param type the local type that holds all of its values
 * @param filled whether the source gives it a value when an INSERT omits it
 * @param comparable whether the source can compare its values as {@code type} does; false for a
 *     case-insensitive or dynamically typed column, for example
 * @param collation its name where the source refuses to compare columns of different ones; else
 *     empty
 */
public record SourceColumn(
    String name,
    String typeName,
    DataType type,
    boolean notNull,
    boolean filled,
    boolean comparable,
    String collation) {}
