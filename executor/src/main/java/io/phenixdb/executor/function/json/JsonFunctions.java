package io.phenixdb.executor.function.json;

import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.planner.catalog.builtin.JsonFunction;

/**
 * Functions of JSON; JSON_VALUE, JSON_QUERY and JSON_EXISTS give NULL where a path leads nowhere
 * (or to many values).
 */
public final class JsonFunctions {
  private JsonFunctions() {}

  /** The computation of a function. */
  public static RowFunction.Factory of(JsonFunction function) {
    return switch (function) {
      case JSON_FIELD -> JsonAccess::field;
      case JSON_FIELD_TEXT -> JsonAccess::fieldText;
      case JSON_PATH -> JsonAccess::path;
      case JSON_PATH_TEXT -> JsonAccess::pathText;
      case JSON_CONTAINS -> args -> JsonContainment.of(args, 0, 1);
      case JSON_ARRAY_LENGTH -> JsonAccess::arrayLength;
      case JSON_TYPEOF -> JsonAccess::typeOf;
      case TO_JSON -> JsonBuilding::json;
      case JSON_BUILD_OBJECT -> args -> (row, out) -> JsonBuilding.object(args, row, true, out);
      case JSON_BUILD_ARRAY -> args -> (row, out) -> JsonBuilding.array(args, row, true, out);
      case JSON_OBJECT_WITHOUT_NULLS ->
          args -> (row, out) -> JsonBuilding.object(args, row, false, out);
      case JSON_ARRAY_WITHOUT_NULLS ->
          args -> (row, out) -> JsonBuilding.array(args, row, false, out);
      case JSON_ARRAY_OF -> args -> (row, out) -> JsonBuilding.arrayOf(args, row, out);
      case JSON_OBJECT_OF -> args -> (row, out) -> JsonBuilding.objectOf(args, row, out);
      case JSON_PATH_ROWS -> args -> new PathFunctions(args, false)::rows;
      case JSON_CONTAINED -> args -> JsonContainment.of(args, 1, 0);
      case JSON_SUBSCRIPT -> JsonSubscripts::read;
      case JSON_ASSIGN -> JsonSubscripts::assign;
      case JSON_SET_LAX -> JsonEditing::setLax;
      case ARRAY_TO_JSON -> JsonBuilding::ofArray;
      case JSON_OBJECT_OF_TEXTS -> TextArrayObjects::of;
      case JSON_MERGE -> JsonEditing::merge;
      case JSON_SET -> JsonEditing::set;
      case JSON_INSERT -> JsonEditing::insert;
      case JSON_REMOVE -> JsonRemoval::without;
      case JSON_REMOVE_PATH -> JsonEditing::removePath;
      case JSON_STRIP_NULLS -> JsonRemoval::withoutNulls;
      case JSON_PRETTY -> JsonEditing::pretty;
      case JSON_HAS_KEY -> JsonAccess::hasKey;
      case JSON_TERMS -> JsonTerms::ofValue;
      case JSON_NAME_TERMS -> JsonTerms::ofNames;
      case JSON_HAS_ANY_KEY -> JsonAccess::hasAnyKey;
      case JSON_HAS_ALL_KEYS -> JsonAccess::hasAllKeys;
      case JSON_PATH_QUERY -> args -> new PathFunctions(args, false)::query;
      case JSONB_PATH_ELEMENTS_TZ -> args -> new PathFunctions(args, true)::query;
      case JSON_PATH_QUERY_ARRAY -> args -> new PathFunctions(args, false)::queryArray;
      case JSONB_PATH_QUERY_ARRAY_TZ -> args -> new PathFunctions(args, true)::queryArray;
      case JSON_PATH_QUERY_FIRST -> args -> new PathFunctions(args, false)::queryFirst;
      case JSONB_PATH_QUERY_FIRST_TZ -> args -> new PathFunctions(args, true)::queryFirst;
      case JSON_PATH_EXISTS -> args -> new PathFunctions(args, false)::exists;
      case JSONB_PATH_EXISTS_TZ -> args -> new PathFunctions(args, true)::exists;
      case JSON_PATH_MATCH -> args -> new PathFunctions(args, false)::match;
      case JSONB_PATH_MATCH_TZ -> args -> new PathFunctions(args, true)::match;
      case JSON_PATH_MATCHED -> args -> new PathFunctions(args, false)::matchSilently;
      case JSON_ELEMENTS -> args -> (row, out) -> JsonAccess.elements(args, row, false, out);
      case JSON_ELEMENTS_TEXT -> args -> (row, out) -> JsonAccess.elements(args, row, true, out);
      case JSON_MEMBERS -> args -> (row, out) -> JsonAccess.members(args, row, out);
      case STANDARD_MEMBERS -> args -> (row, out) -> JsonAccess.lastValues(args, row, out);
      case JSON_KEYS -> JsonAccess::keys;
      case JSON_SORTED_KEYS -> JsonAccess::sortedKeys;
      case JSON_VALUE -> args -> new PathFunctions(args, false)::scalar;
      case JSON_PATH_OUTPUT -> args -> new PathFunctions(args, false)::output;
      case JSON_QUERY -> args -> new PathFunctions(args, false)::value;
      case JSON_EXISTS -> args -> new PathFunctions(args, false)::found;
    };
  }
}
