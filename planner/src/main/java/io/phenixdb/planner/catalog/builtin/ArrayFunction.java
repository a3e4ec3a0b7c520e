package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Declaration.operator;
import static io.phenixdb.planner.catalog.builtin.Parameters.ANY;
import static io.phenixdb.planner.catalog.builtin.Parameters.ANY_ARRAY;
import static io.phenixdb.planner.catalog.builtin.Parameters.ANY_VECTOR;
import static io.phenixdb.planner.catalog.builtin.Parameters.ELEMENT;
import static io.phenixdb.planner.catalog.builtin.Parameters.ELEMENTS;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.planner.catalog.builtin.ResultType.Derived.LABEL;
import static io.phenixdb.planner.catalog.builtin.ResultType.Derived.LABELS;
import static io.phenixdb.planner.catalog.builtin.ResultType.typeOf;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;
import static io.phenixdb.storage.column.type.DataType.array;

/** Functions of arrays, and of enumerations as the arrays of their labels. */
public enum ArrayFunction implements ScalarFunction {
  /** Builds an array of its arguments. */
  ARRAY(operator().seesNulls()),
  /** Arguments: array, position from 1; NULL outside. */
  ARRAY_ELEMENT(operator()),
  /** Arguments: array, first and last position from 1; what lies between them. */
  ARRAY_SLICE(
      takes(ANY_ARRAY, INTEGER, INTEGER, INTEGER)
          .requiring(3)
          .gives(typeOf(0))
          .nullable()
          .hidden()),
  /** Arguments: array, the new elements, the first and last position in each dimension. */
  ARRAY_SET_BLOCK(operator().seesNulls()),
  /** The elements of the last dimension, as one array. */
  ARRAY_FLATTENED(Declaration.operator()),
  /** An array of texts, each without its trailing blanks. */
  ARRAY_UNPADDED(Declaration.operator()),
  /** Arguments: an array of texts, the number of characters that each keeps. */
  ARRAY_TRUNCATED(Declaration.operator()),
  /** The elements of the arrays in an array; NULL if there are none. */
  ARRAY_MERGED(Declaration.operator().nullable()),
  CARDINALITY(takes(ANY_ARRAY).gives(INTEGER).or(takes(ANY_VECTOR).gives(INTEGER))),
  ARRAY_CONTAINS(takes(ELEMENTS, ELEMENT).gives(BOOLEAN).nullable().seesNulls()),
  /**
   * Arguments: array, value, a comparison's symbol, whether it is ALL; {@code value < ANY (array)}.
   */
  ARRAY_COMPARISON(
      takes(ELEMENTS, ELEMENT, VARCHAR, BOOLEAN).gives(BOOLEAN).nullable().seesNulls().hidden()),
  /** Arguments: array, dimension; 1 if the dimension exists. */
  ARRAY_LOWER(takes(ANY_ARRAY, INTEGER).gives(INTEGER).nullable()),
  /** Arguments: array, the number of elements to remove from its end. */
  TRIM_ARRAY(takes(ANY_ARRAY, INTEGER).gives(typeOf(0)).nullable()),
  /** Arguments: element, an array with the length of the one dimension. */
  ARRAY_FILL(takes(ANY, array(INTEGER)).gives(ResultType.Derived.ARRAY_OF_FIRST).seesNulls()),
  /** Arguments: value, the sorted lower bounds of buckets; the number of its bucket. */
  ARRAY_BUCKET(takes(ELEMENT, ELEMENTS).gives(INTEGER).named("WIDTH_BUCKET").hidden()),
  ARRAY_CONCAT(
      takes(ELEMENTS, ELEMENTS)
          .gives(typeOf(0))
          .nullable()
          .seesNulls()
          .named("ARRAY_CAT", "||")
          .written("ARRAY_CAT")),
  /** The array itself; an empty one for NULL. */
  ARRAY_OR_EMPTY(takes(ANY_ARRAY).gives(typeOf(0)).neverNull().seesNulls().hidden()),
  /**
   * Arguments: array, dimension, whether to reverse, position of the first element; the positions
   * of all.
   */
  ARRAY_SUBSCRIPTS(
      takes(ANY_ARRAY, INTEGER, BOOLEAN, INTEGER)
          .requiring(2)
          .gives(array(INTEGER))
          .nullable()
          .hidden()),
  /** Argument: an array of whole numbers; an array of each with its position, from 1. */
  ARRAY_PAIRS(takes(ANY_ARRAY).gives(array(array(INTEGER))).nullable().hidden()),
  /** Arguments: array, separator [, text of NULL]. */
  ARRAY_TO_STRING(takes(ANY_ARRAY, VARCHAR, VARCHAR).requiring(2).gives(VARCHAR).seesNulls()),
  /** Arguments: array, dimension; NULL for an empty array and dimensions other than 1. */
  ARRAY_LENGTH(
      takes(ANY_ARRAY, INTEGER).gives(INTEGER).nullable().named("ARRAY_LENGTH", "ARRAY_UPPER")),
  /** Arguments: array, element [, where to start]; from 1, NULL when absent. */
  ARRAY_POSITION(
      takes(ELEMENTS, ELEMENT, INTEGER).requiring(2).gives(INTEGER).nullable().seesNulls()),
  /** Arguments: array, element; all its positions from 1. */
  ARRAY_POSITIONS(takes(ELEMENTS, ELEMENT).gives(array(INTEGER)).nullable().seesNulls()),
  /** Arguments: array, position from 1, element; NULL fills what lies between. */
  ARRAY_SET(takes(ELEMENTS, INTEGER, ELEMENT).gives(typeOf(0)).nullable().seesNulls().hidden()),
  /** Arguments: array, first and last position from 1, the array whose elements go there. */
  ARRAY_SET_SLICE(
      takes(ELEMENTS, INTEGER, INTEGER, ELEMENTS).gives(typeOf(0)).nullable().seesNulls().hidden()),
  /** The bounds of all dimensions, such as [1:2][1:3]. */
  ARRAY_DIMS(takes(ANY_ARRAY).gives(VARCHAR).nullable()),
  /** The number of dimensions. */
  ARRAY_NDIMS(takes(ANY_ARRAY).gives(INTEGER).nullable()),
  /** Arguments: array, element. */
  ARRAY_APPEND(
      takes(ELEMENTS, ELEMENT)
          .gives(typeOf(0))
          .nullable()
          .seesNulls()
          .named("ARRAY_APPEND", "||")
          .written("ARRAY_APPEND")),
  /** Arguments: element, array. */
  ARRAY_PREPEND(
      takes(ELEMENT, ELEMENTS)
          .gives(typeOf(1))
          .nullable()
          .seesNulls()
          .named("ARRAY_PREPEND", "||")
          .written("ARRAY_PREPEND")),
  /** Arguments: array, element. */
  ARRAY_REMOVE(takes(ELEMENTS, ELEMENT).gives(typeOf(0)).nullable().seesNulls()),
  /** Arguments: array, element, other element. */
  ARRAY_REPLACE(takes(ELEMENTS, ELEMENT, ELEMENT).gives(typeOf(0)).nullable().seesNulls()),
  /** Arguments: two arrays; whether the first holds all elements of the second. */
  CONTAINS_ALL(takes(ELEMENTS, ELEMENTS).gives(BOOLEAN).hidden()),
  ARRAYS_OVERLAP(takes(ELEMENTS, ELEMENTS).gives(BOOLEAN).hidden()),
  /** Arguments: first, last [, step]; the values of GENERATE_SERIES. */
  SERIES(operator()),
  /** Arguments: values of an enumeration; the array of all labels between them. */
  ENUM_RANGE(takes(ELEMENT, ELEMENT).requiring(1).gives(LABELS).seesNulls()),
  /** Argument: a value of an enumeration, which may be NULL; its first label. */
  ENUM_FIRST(takes(ANY).gives(LABEL).nullable().seesNulls()),
  /** The same, the last label. */
  ENUM_LAST(takes(ANY).gives(LABEL).nullable().seesNulls());

  private final Declaration declaration;

  ArrayFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
