package io.phenixdb.benchmarks.analytics;

import java.util.List;
import java.util.Map;

/**
 * Tables and queries that PhenixDB and DuckDB get in the same words.
 *
 * @param loading the statements that create and fill the tables
 * @param queries by name, in the order in which they run
 */
record QuerySet(List<String> loading, Map<String, String> queries) {}
