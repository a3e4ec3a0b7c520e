package io.phenixdb.planner.catalog.file;

import io.phenixdb.storage.column.type.DataType;

/** A column that a file has as a table. */
public record FileColumn(String name, DataType type) {}
