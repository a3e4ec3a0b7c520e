package io.phenixdb.storage.column.type;

/**
 * The collation of a text type. It repeats the catalog's definition, as {@link EnumType} does for
 * an enumeration, so that a type is complete without a catalog.
 *
 * @param locale an ICU locale; empty for the order of code points
 * @param deterministic whether texts are equal only if their bytes are
 */
public record TypeCollation(String schema, String name, String locale, boolean deterministic) {}
