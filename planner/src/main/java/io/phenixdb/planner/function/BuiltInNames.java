package io.phenixdb.planner.function;

import io.phenixdb.planner.builtin.ScalarFunction;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlOperator;

/** The names of all built-in functions. Thread-safe. */
public final class BuiltInNames {
  /** Functions that a rewrite replaces before validation, so that no operator has their name. */
  private static final String REWRITTEN =
      """
      _pg_expandarray bit_length bitnot changes context counter_delta counter_rate
      currval date date_part forecast generate_subscripts hybrid_rank interpolate json_agg
      json_array_elements json_array_elements_text json_each json_each_text json_extract_path
      json_extract_path_text json_object_agg json_object_keys json_path_found
      json_table json_to_recordset jsonb_agg jsonb_array_elements jsonb_array_elements_text
      jsonb_each jsonb_each_text jsonb_extract_path jsonb_extract_path_text jsonb_object_agg
      jsonb_object_keys jsonb_path_query jsonb_path_query_tz
      jsonb_to_recordset justify_days justify_hours
      justify_interval locf make_interval make_timestamptz nextval pg_get_keywords
      pg_listening_channels pg_options_to_table pg_partition_ancestors quote_nullable
      regexp_matches regexp_split_to_table row_to_json similar_rows string_to_table
      take_notifications time_bucket_gapfill to_regclass to_regnamespace to_regproc
      to_regprocedure to_regrole to_regtype unnest
      """;

  private static final Set<String> NAMES =
      Stream.of(
              Arrays.stream(REWRITTEN.strip().split("\\s+")),
              PhenixOperators.table().getOperatorList().stream().map(SqlOperator::getName),
              ScalarFunction.all().stream().flatMap(each -> each.declaration().names().stream()),
              ScalarFunction.all().stream().flatMap(each -> each.declaration().written().stream()))
          .flatMap(names -> names)
          .map(name -> name.toLowerCase(Locale.ROOT))
          .collect(Collectors.toUnmodifiableSet());

  private BuiltInNames() {}

  /** Whether a built-in function has this name, in any case. */
  public static boolean contains(String name) {
    return NAMES.contains(name.toLowerCase(Locale.ROOT));
  }
}
