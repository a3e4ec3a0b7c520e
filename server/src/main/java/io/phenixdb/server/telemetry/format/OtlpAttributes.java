package io.phenixdb.server.telemetry.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.List;

/** Turns OpenTelemetry's attributes into labels. Their values keep their types, as JSON. */
final class OtlpAttributes {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  private static final String SCOPE_PREFIX = "otel_scope_";

  private OtlpAttributes() {}

  /** Adds attributes to labels, and returns those. */
  static Labels addTo(Labels labels, List<KeyValue> attributes) {
    attributes.forEach(each -> labels.add(each.getKey(), json(each.getValue())));
    return labels;
  }

  /** The labels of a scope, named as OpenTelemetry's exporters for Prometheus name them. */
  static Labels of(InstrumentationScope scope) {
    Labels labels = new Labels();
    if (!scope.getName().isEmpty()) {
      labels.add(SCOPE_PREFIX + "name", scope.getName());
    }
    if (!scope.getVersion().isEmpty()) {
      labels.add(SCOPE_PREFIX + "version", scope.getVersion());
    }
    for (KeyValue each : scope.getAttributesList()) {
      labels.add(SCOPE_PREFIX + each.getKey(), json(each.getValue()));
    }
    return labels;
  }

  private static JsonNode json(AnyValue value) {
    return switch (value.getValueCase()) {
      case STRING_VALUE -> JSON.textNode(Labels.requireText(value.getStringValue()));
      case BOOL_VALUE -> JSON.booleanNode(value.getBoolValue());
      case INT_VALUE -> JSON.numberNode(value.getIntValue());
      case DOUBLE_VALUE -> JSON.numberNode(value.getDoubleValue());
      case BYTES_VALUE -> JSON.binaryNode(value.getBytesValue().toByteArray());
      case ARRAY_VALUE ->
          JSON.arrayNode()
              .addAll(
                  value.getArrayValue().getValuesList().stream()
                      .map(OtlpAttributes::json)
                      .toList());
      case KVLIST_VALUE -> addTo(new Labels(), value.getKvlistValue().getValuesList()).object();
      case VALUE_NOT_SET -> JSON.nullNode();
    };
  }
}
