package io.phenixdb.executor.file.iceberg;

/**
 * The smallest and the largest value of a field in a file, as this database holds whole numbers,
 * dates, timestamps and decimals of up to 18 digits.
 */
public record FieldRange(int fieldId, long smallest, long largest) {}
