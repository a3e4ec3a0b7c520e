package io.phenixdb.hibernate;

import org.hibernate.boot.model.FunctionContributions;
import org.hibernate.dialect.function.CommonFunctionFactory;

/** The functions of HQL beyond those that every dialect has. */
final class HqlFunctions {
  private HqlFunctions() {}

  static void register(FunctionContributions contributions) {
    CommonFunctionFactory functions = new CommonFunctionFactory(contributions);
    functions.pi();
    functions.log10();
    functions.radians();
    functions.degrees();
    functions.cbrt();
    functions.initcap();
    functions.reverse();
    functions.repeat();
    functions.translate();
    functions.ascii();
    functions.octetLength();
    functions.position();
    functions.locate_positionSubstring();
    functions.trim1();
    functions.concat_pipeOperator();
    functions.lastDay();
    functions.dateTrunc();
    functions.trunc_dateTrunc();
    functions.everyAny_boolAndOr();
    functions.median();
    functions.stddevPopSamp();
    functions.varPopSamp();
    functions.covarPopSamp();
    functions.corr();
    functions.regrLinearRegressionAggregates();
    functions.windowFunctions();
    functions.listagg(null);
    functions.inverseDistributionOrderedSetAggregates();
    functions.regexpLike();
    functions.char_chr();
    functions.hex("encode(?1,'hex')");
    functions.sha("sha256(?1)");
    functions.generateSeries(null, "ordinality", false);
    arrays(functions);
    json(functions);
  }

  private static void arrays(CommonFunctionFactory functions) {
    functions.array_postgresql();
    functions.arrayAggregate();
    functions.arrayPosition_postgresql();
    functions.arrayPositions_postgresql();
    functions.arrayLength_cardinality();
    functions.arrayConcat_postgresql();
    functions.arrayPrepend_postgresql();
    functions.arrayAppend_postgresql();
    functions.arrayContains_postgresql();
    functions.arrayIntersects_postgresql();
    functions.arrayGet_bracket();
    functions.arraySet_unnest();
    functions.arrayRemove();
    functions.arrayRemoveIndex_unnest(true);
    functions.arraySlice_operator();
    functions.arrayReplace();
    functions.arrayTrim_trim_array();
    functions.arrayFill_postgresql();
    functions.arrayToString_postgresql();
    functions.unnest_postgresql(false);
  }

  private static void json(CommonFunctionFactory functions) {
    functions.jsonValue_no_passing();
    functions.jsonQuery_no_passing();
    functions.jsonExists_no_passing();
    functions.jsonObject();
    functions.jsonArray();
    functions.jsonArrayAgg_postgresql(false);
    functions.jsonObjectAgg_postgresql(false);
    functions.jsonSet_postgresql();
    functions.jsonRemove_postgresql();
    functions.jsonReplace_postgresql();
    functions.jsonInsert_postgresql();
    functions.jsonMergepatch_postgresql();
    functions.jsonArrayAppend_postgresql(true);
    functions.jsonArrayInsert_postgresql();
  }
}
