package io.phenixdb.executor.file.text;

/**
 * The rules that apply to all records of a text file.
 *
 * @param name of the text, for messages
 * @param width how many fields a record has
 * @param padded whether fields may be missing at a record's end, which are NULL then
 * @param dropsEmptyEnd whether records of nothing but delimiters at the end are none, as
 *     spreadsheets leave them
 */
public record RecordRules(String name, int width, boolean padded, boolean dropsEmptyEnd) {}
