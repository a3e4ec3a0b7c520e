package io.phenixdb.planner.cache.parameter;

/** The role of a parameter in a statement. It decides whether a value may be converted. */
public enum ParameterUse {
  /** It is stored in a column, cast or counts rows: conversion is what the statement asks for. */
  ASSIGNED,

  /** It is compared: a conversion that keeps the value keeps the result. */
  COMPARED,

  /** It is an argument of a function whose result has a type of its own. */
  ARGUMENT,

  /** An argument that is a position if it is a number, and a pattern or flags if it is a string. */
  NUMBER_OR_STRING,
  /** The type of a result follows from its type: {@code 7 / 2} is not {@code 7 / 2.0}. */
  OPERAND,

  /** An operand of a sum, difference or quotient, whose other operand has a type. */
  TERM,
  /** An operand of a product, which may need a wider integer type than its factors have. */
  FACTOR;

  /** Whether the type of a result follows from the parameter's. */
  public boolean isOperand() {
    return this == OPERAND || this == TERM || this == FACTOR;
  }
}
