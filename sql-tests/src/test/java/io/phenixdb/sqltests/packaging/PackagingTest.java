package io.phenixdb.sqltests.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.server.http.ServerCommand;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * The files that run a server: their syntax, their schemas, and that the server knows their
 * options.
 */
class PackagingTest {
  private static final Path PACKAGING = Path.of("..", "packaging");

  private static List<JsonNode> yaml(String file) throws Exception {
    YAMLMapper mapper = new YAMLMapper();
    try (MappingIterator<JsonNode> documents =
        mapper.readerFor(JsonNode.class).readValues(PACKAGING.resolve(file).toFile())) {
      return documents.readAll();
    }
  }

  /** Fails for an option that the server does not have. */
  private static void assertOptions(List<String> arguments) {
    List<String> all = new ArrayList<>(arguments);
    if (!all.contains("--data")) {
      all.addAll(List.of("--data", "mem:")); // from the environment
    }
    new CommandLine(new ServerCommand(EmbeddedDatabase::open))
        .parseArgs(all.toArray(String[]::new));
  }

  private static List<String> texts(JsonNode array) {
    List<String> texts = new ArrayList<>();
    array.forEach(element -> texts.add(element.asText()));
    return texts;
  }

  /** The root POM has the version. Pages on earlier releases may name theirs. */
  @Test
  void theManualAndTheManifestsNameTheCurrentVersion() throws Exception {
    Pattern mention = Pattern.compile("(?:phenix[a-z0-9-]*[-:]|<version>)(\\d+\\.\\d+\\.\\d+)");
    List<String> others = new ArrayList<>();
    for (String place : List.of("README.md", "docs", "packaging/docker", "packaging/kubernetes")) {
      try (Stream<Path> files = Files.walk(Artifacts.ROOT.resolve(place))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          if (!Artifacts.ROOT
              .relativize(file)
              .toString()
              .matches(".*(release|upgrading|decisions).*")) {
            Matcher found = mention.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
            while (found.find()) {
              if (!found.group(1).equals(Artifacts.version())) {
                others.add(file + ": " + found.group());
              }
            }
          }
        }
      }
    }
    assertEquals(List.of(), others);
  }

  @Test
  void kubernetesAcceptsTheManifests() throws Exception {
    List<JsonNode> documents = yaml("kubernetes/phenixdb.yaml");
    assertEquals(2, documents.size());
    JsonElement service = JsonParser.parseString(documents.get(0).toString());
    JsonElement server = JsonParser.parseString(documents.get(1).toString());
    V1Service.validateJsonElement(service);
    V1StatefulSet.validateJsonElement(server);
  }

  @Test
  void theManifestsFitOneAnotherAndTheServer() throws Exception {
    List<JsonNode> documents = yaml("kubernetes/phenixdb.yaml");
    JsonNode set = documents.get(1).path("spec");
    JsonNode pod = set.path("template");
    assertEquals(documents.get(0).at("/spec/selector"), pod.at("/metadata/labels"));
    assertEquals(set.at("/selector/matchLabels"), pod.at("/metadata/labels"));
    assertEquals(documents.get(0).at("/metadata/name"), set.path("serviceName"));
    Set<String> volumes = new HashSet<>();
    pod.at("/spec/volumes").forEach(volume -> volumes.add(volume.path("name").asText()));
    set.path("volumeClaimTemplates")
        .forEach(claim -> volumes.add(claim.at("/metadata/name").asText()));
    JsonNode container = pod.at("/spec/containers/0");
    for (JsonNode mount : container.path("volumeMounts")) {
      assertTrue(volumes.contains(mount.path("name").asText()), mount.toString());
    }
    for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
      JsonNode get = container.path(probe).path("httpGet");
      assertTrue(get.path("path").asText().startsWith("/health/"), probe);
      assertEquals(container.at("/ports/0/name"), get.path("port"), probe);
    }
    assertOptions(texts(container.path("args")));
  }

  @Test
  void serversWithShardsAreToldTheZonesThatTheyAreSpreadOver() throws Exception {
    JsonNode pod = yaml("kubernetes/shards.yaml").get(2).at("/spec/template");
    JsonNode spread = pod.at("/spec/topologySpreadConstraints/0");
    JsonNode container = pod.at("/spec/containers/0");
    Map<String, String> fields = new HashMap<>();
    container
        .path("env")
        .forEach(each ->
            fields.put(
                each.path("name").asText(), each.at("/valueFrom/fieldRef/fieldPath").asText()));
    assertEquals(pod.at("/metadata/labels"), spread.at("/labelSelector/matchLabels"));
    assertEquals(
        "metadata.labels['" + spread.path("topologyKey").asText() + "']", fields.get("ZONE"));
    assertTrue(texts(container.path("args")).contains("--zone=$(ZONE)"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"cluster.yaml", "shards.yaml"})
  void theClientsServiceReachesPodsThatForwardWrites(String file) throws Exception {
    List<JsonNode> documents = yaml("kubernetes/" + file);
    JsonNode pod = documents.get(2).at("/spec/template");
    JsonNode service = documents.get(3);
    V1Service.validateJsonElement(JsonParser.parseString(service.toString()));
    assertEquals(pod.at("/metadata/labels"), service.at("/spec/selector"));
    assertTrue(
        pod.at("/spec/containers/0/ports")
            .findValuesAsText("name")
            .containsAll(service.findValuesAsText("targetPort")));
    assertTrue(texts(pod.at("/spec/containers/0/args")).contains("--forward-writes"));
  }

  /** One node may be away, whoever takes the pods down. */
  @ParameterizedTest
  @ValueSource(strings = {"cluster.yaml", "shards.yaml"})
  void theManifestsOfAClusterKeepAMajority(String file) throws Exception {
    List<JsonNode> documents = yaml("kubernetes/" + file);
    assertEquals(4, documents.size());
    V1Service.validateJsonElement(JsonParser.parseString(documents.get(0).toString()));
    V1PodDisruptionBudget.validateJsonElement(JsonParser.parseString(documents.get(1).toString()));
    V1StatefulSet.validateJsonElement(JsonParser.parseString(documents.get(2).toString()));
    JsonNode set = documents.get(2).path("spec");
    JsonNode pod = set.path("template");
    JsonNode labels = pod.at("/metadata/labels");
    assertEquals(labels, documents.get(0).at("/spec/selector"));
    assertEquals(labels, documents.get(1).at("/spec/selector/matchLabels"));
    assertEquals(labels, set.at("/selector/matchLabels"));
    assertEquals(documents.get(0).at("/metadata/name"), set.path("serviceName"));
    int replicas = set.path("replicas").asInt();
    assertTrue(documents.get(1).at("/spec/maxUnavailable").asInt() * 2 < replicas);

    List<String> arguments = texts(pod.at("/spec/containers/0/args"));
    assertOptions(arguments);
    String peers =
        arguments.stream().filter(each -> each.startsWith("--cluster-peers=")).findFirst().get();
    List<Node> nodes = ClusterOptions.parse(peers.replaceFirst("--cluster-peers=", ""));
    String name = documents.get(2).at("/metadata/name").asText();
    assertEquals(replicas, nodes.size());
    assertEquals(1, replicas % 2, "a cluster is founded by an odd number of nodes");
    for (int i = 0; i < replicas; i++) {
      assertEquals(name + "-" + i, nodes.get(i).id());
      assertEquals(name + "-" + i + ".$(NODES)", nodes.get(i).host());
    }
  }

  /** Runs the script that makes the first user, in a folder and with a program of the test's. */
  private static int makeFirstUser(Path folder, String program) throws Exception {
    return makeFirstUser(yaml("kubernetes/phenixdb.yaml").get(1), "phenixdb-0", folder, program);
  }

  private static int makeFirstUser(JsonNode set, String podName, Path folder, String program)
      throws Exception {
    JsonNode first = set.at("/spec/template/spec/initContainers/0");
    Path phenix = Files.writeString(folder.resolve("phenix"), "#!/bin/sh\n" + program);
    assertTrue(phenix.toFile().setExecutable(true));
    List<String> command = new ArrayList<>(texts(first.path("command")));
    for (String argument : texts(first.path("args"))) {
      command.add(
          argument
              .replace("/opt/phenixdb/phenix", phenix.toString())
              .replace("/var/lib/phenixdb", folder.toString()));
    }
    ProcessBuilder script = new ProcessBuilder(command).inheritIO();
    script.environment().put("FIRST_USER", "CREATE USER admin");
    script.environment().put("POD_NAME", podName);
    return script.start().waitFor();
  }

  @Test
  void aFirstStartThatFailsIsTriedAgain(@TempDir Path folder) throws Exception {
    String make = "mkdir \"$2\"; echo \"$4\" >\"$2/statements\"; ";
    Path statements = folder.resolve("data").resolve("statements");
    assertEquals(1, makeFirstUser(folder, make + "exit 1"));
    assertFalse(Files.exists(folder.resolve("data")));
    assertEquals(0, makeFirstUser(folder, make));
    assertEquals("CREATE USER admin\n", Files.readString(statements));
    assertEquals(0, makeFirstUser(folder, "exit 1"), "a database that is there is left alone");
    assertEquals("CREATE USER admin\n", Files.readString(statements));
  }

  @Test
  void onlyTheFirstNodeOfAClusterMakesADatabase(@TempDir Path folder) throws Exception {
    JsonNode set = yaml("kubernetes/cluster.yaml").get(2);
    String make = "mkdir \"$2\"";
    assertEquals(0, makeFirstUser(set, "phenixdb-1", folder, make));
    assertFalse(Files.exists(folder.resolve("data")));
    assertEquals(0, makeFirstUser(set, "phenixdb-0", folder, make));
    assertTrue(Files.exists(folder.resolve("data")));
  }

  @Test
  void theComposeFileFitsTheImage() throws Exception {
    JsonNode compose = yaml("docker/compose.yaml").getFirst();
    JsonNode service = compose.at("/services/phenixdb");
    assertOptions(texts(service.path("command")));
    Path folder = PACKAGING.resolve("docker").resolve(service.at("/build/context").asText());
    Path file = folder.resolve(service.at("/build/dockerfile").asText()).normalize();
    assertTrue(Files.isRegularFile(file), file.toString());
    for (String secret : texts(service.path("secrets"))) {
      assertTrue(compose.path("secrets").has(secret), secret);
    }
    for (String volume : texts(service.path("volumes"))) {
      assertTrue(compose.path("volumes").has(volume.replaceFirst(":.*", "")), volume);
    }
    String image = Files.readString(file);
    assertTrue(image.contains("phenix-" + Artifacts.version() + ".tar.gz"), image);
    assertEquals(
        JsonNodeFactory.instance.textNode("phenixdb:" + Artifacts.version()),
        service.path("image"));
  }

  @Test
  void systemdAcceptsTheUnit(@TempDir Path folder) throws Exception {
    String unit = Files.readString(PACKAGING.resolve("systemd/phenixdb.service"));
    String start = unit.replaceAll("(?s).*\nExecStart=([^\n]*)\n.*", "$1");
    List<String> words = List.of(start.split(" "));
    assertEquals(List.of("/opt/phenixdb/phenix", "server"), words.subList(0, 2));
    assertOptions(words.subList(2, words.size()));
    Path tool =
        Stream.of("/usr/bin/systemd-analyze", "/bin/systemd-analyze")
            .map(Path::of)
            .filter(Files::isExecutable)
            .findFirst()
            .orElse(null);
    assumeTrue(tool != null, "there is no systemd-analyze");
    // It looks for the program too.
    Path copy = folder.resolve("phenixdb.service");
    Files.writeString(copy, unit.replace("/opt/phenixdb/phenix", "/bin/true"));
    Process process =
        new ProcessBuilder(String.valueOf(tool), "verify", copy.toString())
            .redirectErrorStream(true)
            .start();
    String told = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertFalse(told.contains("phenixdb.service"), told);
    assertEquals(0, process.waitFor(), told);
  }
}
