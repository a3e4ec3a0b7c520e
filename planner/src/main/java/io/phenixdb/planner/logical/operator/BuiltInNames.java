package io.phenixdb.planner.logical.operator;

import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.system.StatisticsFunctions;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names of all built-in functions. Thread-safe. */
public final class BuiltInNames {
  /** Functions that the binder knows itself, so that no declaration has their name. */
  private static final String OF_BINDER =
      """
      _pg_expandarray bit_length changes context counter_delta counter_rate date date_part dayofmonth dayofweek
      dayofyear forecast generate_series generate_subscripts hop hour hybrid_rank interpolate json_agg
      json_array_elements json_array_elements_text json_each json_each_text json_extract_path
      json_extract_path_text json_object json_object_agg json_object_keys json_path_found json_table
      json_to_recordset jsonb_agg jsonb_array_elements jsonb_array_elements_text jsonb_each
      jsonb_each_text jsonb_extract_path jsonb_extract_path_text jsonb_object_agg
      jsonb_object_keys jsonb_path_query jsonb_path_query_tz jsonb_to_recordset last_read last_written locf
      make_timestamptz minute month nextval pg_get_keywords pg_listening_channels pg_options_to_table
      pg_partition_ancestors quarter quote_nullable rand_integer regexp_matches regexp_split_to_table
      row_to_json second session similar_rows string_to_table take_notifications tier_of tier_reason
      time_bucket_gapfill timestampadd to_regclass to_regnamespace to_regproc to_regprocedure to_regrole
      to_regtype tumble unnest week year
      json_agg_strict json_object_agg_strict jsonb_agg_strict jsonb_object_agg_strict range_agg range_intersect_agg
      pg_create_logical_replication_slot pg_get_publication_tables pg_replication_slot_advance
      aclexplode pg_input_is_valid pg_partition_tree skeys svals _pg_truetypid _pg_truetypmod xmlagg
      pg_sleep_for generate_dates standard_array_to_string standard_interval standard_json standard_round
      standard_row_to_json standard_texts standard_to_char standard_trunc standard_typeof standard_array_to_json
      standard_overlaps hybrid_explanation
      """;

  private static final Set<String> NAMES =
      Stream.of(
              Arrays.asList(OF_BINDER.strip().split("\\s+")),
              StatisticsFunctions.all().keySet(),
              Registry.SCALARS.names(),
              Registry.AGGREGATES.names(),
              Registry.WINDOWS.names(),
              ScalarFunction.all().stream()
                  .flatMap(each -> each.declaration().written().stream())
                  .toList())
          .flatMap(Collection::stream)
          .map(name -> name.toLowerCase(Locale.ROOT))
          .collect(Collectors.toUnmodifiableSet());

  /** The types whose names are called to cast a value. */
  private static final Set<String> CASTS =
      Set.of(
          "name oid regclass regtype text bool int2 int4 int8 float4 float8 tsvector".split(" "));

  private BuiltInNames() {}

  /** Whether a built-in function has this name, in any case. */
  public static boolean contains(String name) {
    String folded = name.toLowerCase(Locale.ROOT);
    return NAMES.contains(folded) || CASTS.contains(folded);
  }

  /** Those that users write: no operators, and none that only the planner calls. */
  public static Set<String> callable() {
    Set<String> names = new HashSet<>(NAMES);
    names.removeIf(name -> {
      String key = name.toUpperCase(Locale.ROOT);
      List<Overload<ScalarFunction>> overloads = Registry.SCALARS.named(key);
      return !name.matches("\\w+")
          || (!overloads.isEmpty()
              && overloads.stream()
                  .allMatch(each -> each.function().declaration().written().isEmpty()));
    });
    return names;
  }

  /** All of them in lower case. */
  public static Set<String> all() {
    return NAMES;
  }
}
