package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Declaration.bound;
import static io.phenixdb.planner.catalog.builtin.Declaration.operator;
import static io.phenixdb.planner.catalog.builtin.Parameters.ANY;
import static io.phenixdb.planner.catalog.builtin.Parameters.ANY_ARRAY;
import static io.phenixdb.planner.catalog.builtin.Parameters.TEXTS;
import static io.phenixdb.planner.catalog.builtin.Parameters.WHOLE;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BIGINT;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.JSON;
import static io.phenixdb.storage.column.type.DataType.JSONB;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;
import static io.phenixdb.storage.column.type.DataType.array;

import io.phenixdb.storage.column.type.DataType;

/** Functions of JSON. */
public enum JsonFunction implements ScalarFunction {
  /** Arguments: JSON, name or position from 0 (negative from the end); JSON. */
  JSON_FIELD(
      takes(JSON, VARCHAR)
          .gives(JSON)
          .or(takes(JSON, Parameters.WHOLE).gives(JSON))
          .nullable()
          .hidden()),
  /** The same as text. */
  JSON_FIELD_TEXT(
      takes(JSON, VARCHAR)
          .gives(VARCHAR)
          .or(takes(JSON, Parameters.WHOLE).gives(VARCHAR))
          .nullable()
          .hidden()),
  /** Arguments: JSON, ARRAY of names and positions; JSON. */
  JSON_PATH(takes(JSON, TEXTS).gives(JSON).nullable().hidden()),
  /** The same as text. */
  JSON_PATH_TEXT(takes(JSON, TEXTS).gives(VARCHAR).nullable().hidden()),
  /** Whether the first value holds the second, as PostgreSQL's {@code @>} says. */
  JSON_CONTAINS(
      takes(JSON, JSON).gives(BOOLEAN).named("JSONB_CONTAINS", "@>").written("JSONB_CONTAINS")),
  /** The same with the arguments exchanged. */
  JSON_CONTAINED(takes(JSON, JSON).gives(BOOLEAN).named("JSONB_CONTAINED")),
  /** {@code json[key]}; a text that is a number is a position in an array. */
  JSON_SUBSCRIPT(operator()),
  /** Arguments: JSON, key, the new value; {@code SET json[key] = value}. */
  JSON_ASSIGN(takes(JSON, ANY, JSON).gives(JSON).seesNulls().named("ARRAY_SET").hidden()),
  /** Arguments: an array [, whether its elements stand on separate lines]. */
  ARRAY_TO_JSON(takes(ANY_ARRAY, BOOLEAN).requiring(1).gives(JSON)),
  /** Arguments: a text array of names and values in turns or in pairs, or one array of each. */
  JSON_OBJECT_OF_TEXTS(takes(ANY, ANY).requiring(1).gives(JSON).named("JSONB_OBJECT")),
  JSON_ARRAY_LENGTH(takes(JSON).gives(INTEGER).named("JSON_ARRAY_LENGTH", "JSONB_ARRAY_LENGTH")),
  JSON_TYPEOF(takes(JSON).gives(VARCHAR).named("JSON_TYPEOF", "JSONB_TYPEOF")),
  /** A value as JSON. */
  TO_JSON(takes(ANY).gives(JSON).seesNulls().named("TO_JSON", "TO_JSONB")),
  /** Arguments: names and values in turns. */
  JSON_BUILD_OBJECT(
      takes(ANY)
          .repeating()
          .gives(JSON)
          .neverNull()
          .seesNulls()
          .named("JSON_BUILD_OBJECT", "JSONB_BUILD_OBJECT")),
  JSON_BUILD_ARRAY(
      takes(ANY)
          .repeating()
          .gives(JSON)
          .neverNull()
          .seesNulls()
          .named("JSON_BUILD_ARRAY", "JSONB_BUILD_ARRAY")),
  /** JSON_BUILD_OBJECT without members that are NULL. */
  JSON_OBJECT_WITHOUT_NULLS(takes(ANY).repeating().gives(JSON).neverNull().seesNulls().hidden()),
  /** JSON_BUILD_ARRAY without elements that are NULL. */
  JSON_ARRAY_WITHOUT_NULLS(takes(ANY).repeating().gives(JSON).neverNull().seesNulls().hidden()),
  /** Arguments: an array, whether its elements that are NULL stay; a JSON array. */
  JSON_ARRAY_OF(
      takes(ANY_ARRAY, BOOLEAN)
          .gives(JSON)
          .nullable()
          .named("JSON_ARRAY_OF", "JSONB_ARRAY_OF")
          .hidden()),
  /** Arguments: arrays of names and of values, whether members that are NULL stay. */
  JSON_OBJECT_OF(
      takes(ANY_ARRAY, ANY_ARRAY, BOOLEAN)
          .gives(JSON)
          .nullable()
          .named("JSON_OBJECT_OF", "JSONB_OBJECT_OF")
          .hidden()),
  /** Arguments: JSON, path; what the path leads to as ARRAY of JSON. */
  JSON_PATH_ROWS(takes(JSON, VARCHAR).gives(array(JSON)).hidden()),
  /** Arguments: two JSON values; {@code ||} of PostgreSQL. */
  JSON_MERGE(takes(JSON, JSON).gives(JSON).named("JSONB_CONCAT", "||").written("JSONB_CONCAT")),
  /** Arguments: JSON, path as ARRAY of text, the new value, whether it is made where missing. */
  JSON_SET(
      takes(JSON, TEXTS, JSON, BOOLEAN)
          .requiring(3)
          .gives(JSON)
          .named("JSONB_SET")
          .signatures(
              Signature.of("jsonb_in", "path", "replacement").optional("create_if_missing", true))),
  /** The same before or, as the last argument says, behind the place; nothing is replaced. */
  JSON_INSERT(
      takes(JSON, TEXTS, JSON, BOOLEAN)
          .requiring(3)
          .gives(JSON)
          .named("JSONB_INSERT")
          .signatures(
              Signature.of("jsonb_in", "path", "replacement").optional("insert_after", false))),
  /** Arguments: JSON, name, position or ARRAY of names that are taken out. */
  JSON_REMOVE(
      takes(JSON, VARCHAR)
          .gives(JSON)
          .or(takes(JSON, WHOLE).gives(JSON))
          .or(takes(JSON, TEXTS).gives(JSON))
          .named("JSONB_DELETE", "-")
          .written("JSONB_DELETE")),
  /** Arguments: JSON, path as ARRAY of text. */
  JSON_REMOVE_PATH(
      takes(JSON, TEXTS)
          .gives(JSON)
          .named("JSON_REMOVE_PATH", "JSONB_DELETE_PATH")
          .written("JSONB_DELETE_PATH")),
  /** Arguments: those of {@link #JSON_SET}, then what a new value that is NULL means. */
  JSON_SET_LAX(
      takes(JSON, TEXTS, JSON, BOOLEAN, VARCHAR)
          .requiring(3)
          .gives(JSON)
          .seesNulls()
          .named("JSONB_SET_LAX")
          .signatures(
              Signature.of("jsonb_in", "path", "replacement")
                  .optional("create_if_missing", true)
                  .optional("null_value_treatment", "use_json_null"))),
  /** Without members that are null, at any depth. */
  JSON_STRIP_NULLS(
      takes(JSON, BOOLEAN).requiring(1).gives(JSON).named("JSON_STRIP_NULLS", "JSONB_STRIP_NULLS")),
  /** As text in lines. */
  JSON_PRETTY(takes(JSONB).gives(VARCHAR).named("JSONB_PRETTY")),
  /** The terms of a value in an inverted index. Only plans call it. */
  JSON_TERMS(takes(JSON).gives(array(BIGINT)).named("$JSON_TERMS").hidden()),

  /** The terms of the names that {@link #JSON_HAS_KEY} looks for. Only plans call it. */
  JSON_NAME_TERMS(takes(TEXTS).gives(array(BIGINT)).named("$JSON_NAME_TERMS").hidden()),

  /** Arguments: JSON, name of a member or text of an element. */
  JSON_HAS_KEY(takes(JSON, VARCHAR).gives(BOOLEAN).named("JSONB_EXISTS")),
  /** Arguments: JSON, ARRAY of text. */
  JSON_HAS_ANY_KEY(takes(JSON, TEXTS).gives(BOOLEAN).named("JSONB_EXISTS_ANY")),
  /** Arguments: JSON, ARRAY of text. */
  JSON_HAS_ALL_KEYS(takes(JSON, TEXTS).gives(BOOLEAN).named("JSONB_EXISTS_ALL")),
  /**
   * Arguments: JSON, path [, JSON object of variables [, whether errors of the values count as
   * nothing found]]; ARRAY of JSON.
   */
  JSON_PATH_QUERY(pathQuery(array(JSON)).named("JSON_PATH_QUERY", "JSONB_PATH_ELEMENTS").hidden()),
  /** The same as one JSON array. */
  JSON_PATH_QUERY_ARRAY(pathQuery(JSON).named("JSONB_PATH_QUERY_ARRAY")),
  /** The same, the first value or NULL. */
  JSON_PATH_QUERY_FIRST(pathQuery(JSON).nullable().named("JSONB_PATH_QUERY_FIRST")),
  /** The same, whether there is any value. */
  JSON_PATH_EXISTS(pathQuery(BOOLEAN).nullable().named("JSONB_PATH_EXISTS")),
  /** The same, for a path that is a condition. */
  JSON_PATH_MATCH(pathQuery(BOOLEAN).nullable().named("JSONB_PATH_MATCH")),
  /** {@code json @@ path}: the same with its errors suppressed. */
  JSON_PATH_MATCHED(takes(JSONB, VARCHAR).gives(BOOLEAN).nullable().hidden()),
  /** These five compare times with and without a zone in the session's time zone. */
  JSONB_PATH_ELEMENTS_TZ(pathQuery(array(JSON)).varying(Stability.SESSION).hidden()),
  JSONB_PATH_QUERY_ARRAY_TZ(pathQuery(JSON).varying(Stability.SESSION)),
  JSONB_PATH_QUERY_FIRST_TZ(pathQuery(JSON).nullable().varying(Stability.SESSION)),
  JSONB_PATH_EXISTS_TZ(pathQuery(BOOLEAN).nullable().varying(Stability.SESSION)),
  JSONB_PATH_MATCH_TZ(pathQuery(BOOLEAN).nullable().varying(Stability.SESSION)),
  /** The elements of an array as ARRAY of JSON. */
  JSON_ELEMENTS(takes(JSON).gives(array(JSON)).named("JSON_ELEMENTS", "JSONB_ELEMENTS").hidden()),
  /** The elements of an array as ARRAY of text. */
  JSON_ELEMENTS_TEXT(
      takes(JSON).gives(TEXTS).named("JSON_ELEMENTS_TEXT", "JSONB_ELEMENTS_TEXT").hidden()),
  /** The names of an object's members as ARRAY of text. */
  JSON_KEYS(takes(JSON).gives(TEXTS).hidden()),
  /** The same in the order of JSONB, shorter ones first, each once. */
  JSON_SORTED_KEYS(takes(JSON).gives(TEXTS).hidden()),
  /** Arguments: JSON, path as VARCHAR; a scalar as text. */
  JSON_VALUE(
      takes(JSON, VARCHAR)
          .gives(VARCHAR)
          .nullable()
          .named("JSON_PATH_SCALAR")
          .written("JSON_VALUE")),
  /**
   * Arguments: JSON, path as VARCHAR; the text of the SQL value of a scalar, such as t for true.
   */
  JSON_PATH_OUTPUT(takes(JSON, VARCHAR).gives(VARCHAR).nullable().hidden()),
  JSON_QUERY(
      takes(JSON, VARCHAR).gives(JSON).nullable().named("JSON_PATH_VALUE").written("JSON_QUERY")),
  JSON_EXISTS(bound()),
  /** The members of an object in their order, each as a JSON array of its name and its value. */
  JSON_MEMBERS(takes(JSON).gives(array(JSON)).hidden()),
  /** An object in which each occurrence of a repeated name has the value of the last. */
  STANDARD_MEMBERS(takes(JSON).gives(JSON));

  private final Declaration declaration;

  JsonFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }

  private static Declaration pathQuery(DataType result) {
    return takes(JSON, VARCHAR, JSON, BOOLEAN)
        .requiring(2)
        .gives(result)
        .signatures(
            Signature.of("target", "path").optional("vars", "{}").optional("silent", false));
  }
}
