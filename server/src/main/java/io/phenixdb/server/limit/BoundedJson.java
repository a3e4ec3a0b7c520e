package io.phenixdb.server.limit;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.phenixdb.executor.value.HeapLimits;

/** Reads the JSON of requests, whose trees take many times the memory of their texts. */
public final class BoundedJson {
  private BoundedJson() {}

  /** A mapper that raises {@link StreamConstraintsException} for a text with too many tokens. */
  public static ObjectMapper mapper() {
    StreamReadConstraints limits =
        StreamReadConstraints.builder().maxTokenCount(HeapLimits.VALUES).build();
    return new ObjectMapper(JsonFactory.builder().streamReadConstraints(limits).build());
  }
}
