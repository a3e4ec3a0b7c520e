/** Queries of the fields of JSON documents, beside the same queries of plain columns. */
@NullMarked
package io.phenixdb.benchmarks.json;

import org.jspecify.annotations.NullMarked;
