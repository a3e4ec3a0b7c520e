package io.phenixdb.sqltests.released;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.cluster.proxy.StorageProtocol;
import io.phenixdb.cluster.rpc.ByReference;
import io.phenixdb.cluster.rpc.Protocol;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.runtime.protocol.NotSent;
import io.phenixdb.storage.runtime.protocol.Pipelined;
import io.phenixdb.storage.runtime.protocol.WireNames;
import io.phenixdb.storage.shard.wire.Codec;
import io.phenixdb.storage.shard.wire.Codecs;
import io.phenixdb.storage.shard.wire.Surrogate;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes every method and type that travels between nodes, by walking from the services. */
final class WireLayout {
  private static final List<Class<?>> SERVICES =
      classes(
          "storage.shard.distributed.BranchService",
          "storage.shard.distributed.PeerService",
          "storage.database.ClusterShardSet$Leaders",
          "storage.database.ClusterMoveHistory$KnownMoves",
          "storage.database.ClusterBackup$Source",
          "storage.database.ClusterFeeds$Replicas");
  private static final List<Class<?>> REMOTE_OBJECTS =
      classes(
          "storage.database.ShardEngine",
          "storage.engine.MovableSegments",
          "storage.database.ClusterBackup$Sink",
          "storage.database.FeedSources$Feed");
  private static final List<Class<?>> MESSAGES =
      classes(
          "cluster.rpc.RemoteError",
          "cluster.ShardRequest",
          "cluster.ShardRequest$Reply",
          "executor.expression.notification.Channels$Sent");

  private final Protocol protocol =
      StorageProtocol.with(Stream.concat(SERVICES.stream(), REMOTE_OBJECTS.stream()).toList());
  private final Map<Class<?>, ByReference<?, ?>> references = field(protocol, "references");
  private final Map<String, List<String>> entries = new TreeMap<>();
  private final Map<String, Value> values = new TreeMap<>();
  private final Set<Class<?>> jsonTypes = new HashSet<>();

  private record Value(Class<?> type, Codecs codecs) {}

  WireLayout() {
    Codecs storage = field(protocol, "codecs");
    Map<Integer, Method> methods = field(protocol, "methods");
    methods.forEach((id, method) -> entries.put("method " + id, signature(method, storage)));
    entries.put("tags services", SERVICES.stream().map(WireNames::of).toList());
    MESSAGES.forEach(type -> describe(type, storage));

    Class<?> fragments = named("executor.operator.shard.FragmentCodecs");
    describe(PhysicalPlan.class, field(fragments, "ALL"));
    describe(named("executor.operator.shard.TaskMessage"), field(fragments, "ALL"));
    Map<String, ?> functions = field(fragments, "FUNCTIONS");
    entries.put("tags functions", functions.keySet().stream().sorted().toList());
    classes(
            "storage.catalog.ChangeRecord",
            "executor.connection.forwarding.Request",
            "executor.connection.forwarding.Reply")
        .forEach(this::describeJson);
  }

  /** The items of each method, record, surrogate, set of tags and JSON object. */
  Map<String, List<String>> entries() {
    return entries;
  }

  Codec codec(String label) {
    return values.get(label).codecs().of(values.get(label).type());
  }

  /** The remote methods that have no id. */
  List<Method> methodsWithoutId() {
    Map<Method, Integer> ids = field(protocol, "ids");
    return references.values().stream()
        .flatMap(reference -> Arrays.stream(reference.remote().getMethods()))
        .filter(method -> !Modifier.isStatic(method.getModifiers()) && !ids.containsKey(method))
        .toList();
  }

  private List<String> signature(Method method, Codecs codecs) {
    List<String> items = new ArrayList<>();
    for (Parameter parameter : method.getParameters()) {
      String name = method.getParameterCount() == 1 ? "" : parameter.getName() + "=";
      items.add(name + describe(parameter.getParameterizedType(), codecs));
    }
    items.add(method.isAnnotationPresent(Pipelined.class) ? "pipelined" : "returns");
    items.add(describe(method.getGenericReturnType(), codecs));
    return items;
  }

  private String describe(Type type, Codecs codecs) {
    return switch (type) {
      case WildcardType wildcard -> describe(wildcard.getUpperBounds()[0], codecs);
      case ParameterizedType generic ->
          Arrays.stream(generic.getActualTypeArguments())
              .map(argument -> describe(argument, codecs))
              .collect(Collectors.joining(",", label((Class<?>) generic.getRawType()) + "<", ">"));
      case Class<?> raw when references.containsKey(raw) -> "remote";
      case Class<?> raw -> describeClass(raw, codecs);
      default -> type.getTypeName();
    };
  }

  private String describeClass(Class<?> type, Codecs codecs) {
    String label = type.isArray() ? describe(type.componentType(), codecs) + "[]" : label(type);
    if (values.putIfAbsent(label, new Value(type, codecs)) instanceof Value known) {
      assertEquals(known.type(), type, "two types have the label " + label);
      return label;
    }
    Map<Class<?>, Surrogate<?, ?>> surrogates = field(codecs, "surrogates");
    if (surrogates.containsKey(type)) {
      entries.put("surrogate " + label, List.of(describe(surrogates.get(type).form(), codecs)));
    } else if (type.isRecord()) {
      entries.put(
          "record " + label,
          Arrays.stream(type.getRecordComponents())
              .filter(part -> !part.isAnnotationPresent(NotSent.class))
              .map(part -> WireNames.of(part) + "=" + describe(part.getGenericType(), codecs))
              .toList());
    } else if (type != ColumnVector.class) {
      describeTags(type).forEach(subtype -> describe(subtype, codecs));
    }
    return label;
  }

  /** Notes the tags of an enum or a sealed type, and returns the subtypes. */
  private List<Class<?>> describeTags(Class<?> type) {
    if (type.isEnum()) {
      entries.put(
          "tags " + label(type),
          Arrays.stream(type.getEnumConstants())
              .map(each -> WireNames.of((Enum<?>) each))
              .toList());
    } else if (type.isSealed()) {
      entries.put("tags " + label(type), leaves(type).map(WireNames::of).toList());
      return leaves(type).toList();
    }
    return List.of();
  }

  private String describeJson(Type type) {
    if (type instanceof ParameterizedType generic) {
      return Arrays.stream(generic.getActualTypeArguments())
          .map(this::describeJson)
          .collect(Collectors.joining(",", "<", ">"));
    }
    Class<?> raw = (Class<?>) type;
    if (jsonTypes.add(raw)) {
      describeTags(raw).forEach(this::describeJson);
      if (raw.isRecord()) {
        entries.put(
            "json " + label(raw),
            Arrays.stream(raw.getRecordComponents())
                .map(part -> WireNames.of(part) + "=" + describeJson(part.getGenericType()))
                .toList());
      }
    }
    return label(raw);
  }

  private static Stream<Class<?>> leaves(Class<?> type) {
    return type.isSealed() && !type.isEnum()
        ? Arrays.stream(type.getPermittedSubclasses()).flatMap(WireLayout::leaves)
        : Stream.of(type);
  }

  private static String label(Class<?> type) {
    return (type.isMemberClass() ? label(type.getEnclosingClass()) + "." : "") + WireNames.of(type);
  }

  private static List<Class<?>> classes(String... names) {
    return Arrays.stream(names).<Class<?>>map(WireLayout::named).toList();
  }

  private static Class<?> named(String name) {
    return assertDoesNotThrow(() -> Class.forName("io.phenixdb." + name));
  }

  /** A private field of an object, or a static one of a class. */
  @SuppressWarnings("unchecked")
  private static <T> T field(Object owner, String name) {
    Class<?> type = owner instanceof Class<?> given ? given : owner.getClass();
    Field field = assertDoesNotThrow(() -> type.getDeclaredField(name));
    field.setAccessible(true);
    return (T) assertDoesNotThrow(() -> field.get(owner));
  }
}
