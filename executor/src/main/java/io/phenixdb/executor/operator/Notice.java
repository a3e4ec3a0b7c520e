package io.phenixdb.executor.operator;

/**
 * A message that a routine raises below the level of an error.
 *
 * @param level WARNING, NOTICE, INFO, LOG or DEBUG
 * @param code its SQLSTATE
 * @param detail empty for none
 * @param hint empty for none
 */
public record Notice(String level, String code, String message, String detail, String hint) {}
