package io.phenixdb.s3;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * Buckets in memory that behave as the documentation of a service says; the name of a bucket
 * chooses the {@link Service}. It verifies signatures in AWS's and Google's dialect by the same
 * steps, and answers for STS too. On loopback.
 */
final class ServiceMock implements AutoCloseable {
  static final String ROLE_KEY = "role-key";
  static final String WEB_TOKEN = "token-of-the-pod";

  private static final Pattern AUTHORIZATION =
      Pattern.compile(
          "((AWS4|GOOG4)-HMAC-SHA256) Credential=([^/]+)/([^,]+), SignedHeaders=([^,]+), Signature=(.+)");

  private final HttpServer server;
  private final NavigableMap<String, byte[]> objects = new TreeMap<>();
  private final Set<String> conflicted = new HashSet<>();
  private volatile String lastKey = "";
  private volatile boolean preconditionsOff;

  /** How a bucket behaves. */
  enum Service {
    AWS,
    /**
     * Ignores If-None-Match on PUT, refuses x-amz and x-goog headers together, and answers 404 to
     * the DELETE of a missing object.
     */
    GCS,
    /** Heeds no precondition. */
    PLAIN,
    /** AWS with Object Lock: an upload needs a checksum. */
    LOCKED,
    /** AWS answering 409 to the first conditional PUT of each object. */
    CONFLICTING;

    String location(String prefix) {
      return "s3://" + name().toLowerCase(Locale.ROOT) + "/" + prefix;
    }
  }

  private record Answer(int status, byte[] body) {
    Answer(int status, String body) {
      this(status, body.getBytes(StandardCharsets.UTF_8));
    }
  }

  ServiceMock() throws IOException {
    TestStore.useCredentials();
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::serve);
    server.start();
  }

  String endpoint() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** The access key of the last request. */
  String lastKey() {
    return lastKey;
  }

  /** Makes every bucket heed no precondition. */
  void switchPreconditionsOff() {
    preconditionsOff = true;
  }

  synchronized List<String> segments() {
    return objects.keySet().stream().filter(name -> name.contains(".seg")).toList();
  }

  private synchronized void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] content = exchange.getRequestBody().readAllBytes();
      boolean isSts = exchange.getRequestURI().getPath().equals("/");
      Answer answer = isSts ? assumeRole(content) : answer(exchange, content);
      if (exchange.getRequestMethod().equals("HEAD")) {
        exchange.getResponseHeaders().set("Content-Length", "" + answer.body().length);
        exchange.sendResponseHeaders(answer.status(), -1);
      } else {
        exchange.sendResponseHeaders(
            answer.status(), answer.body().length == 0 ? -1 : answer.body().length);
        exchange.getResponseBody().write(answer.body());
      }
    }
  }

  private static Answer error(int status, String code, String message) {
    return new Answer(
        status, "<Error><Code>" + code + "</Code><Message>" + message + "</Message></Error>");
  }

  private static Answer assumeRole(byte[] form) {
    if (!new String(form, StandardCharsets.UTF_8).contains("WebIdentityToken=" + WEB_TOKEN)) {
      return new Answer(
          400,
          "<ErrorResponse><Error><Code>InvalidIdentityToken</Code><Message>Incorrect token audience"
              + "</Message></Error></ErrorResponse>");
    }
    return new Answer(
        200,
        """
        <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
        <AccessKeyId>%s</AccessKeyId><SecretAccessKey>%s</SecretAccessKey>
        <SessionToken>session</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration>
        </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
        """
            .formatted(ROLE_KEY, TestStore.SECRET));
  }

  private Answer answer(HttpExchange exchange, byte[] content) {
    String name = exchange.getRequestURI().getPath();
    String bucket = name.split("/", -1)[1];
    Service service = Service.valueOf(bucket.toUpperCase(Locale.ROOT));
    Headers headers = exchange.getRequestHeaders();
    String query = Objects.requireNonNullElse(exchange.getRequestURI().getQuery(), "");
    if (!isSigned(exchange, service)) {
      return error(403, "SignatureDoesNotMatch", "wrong signature");
    } else if (service == Service.GCS && has(headers, "x-amz-") && has(headers, "x-goog-")) {
      return error(400, "ExcessHeaderValues", "x-amz and x-goog headers are mixed");
    } else if (query.contains("list-type")) {
      return list("/" + bucket + "/", query.replaceFirst(".*prefix=([^&]*).*", "$1"));
    }
    byte[] object = objects.get(name);
    Answer missing = error(404, "NoSuchKey", "no such object");
    return switch (exchange.getRequestMethod()) {
      case "PUT" -> put(service, name, headers, content);
      case "DELETE" ->
          objects.remove(name) == null && service == Service.GCS ? missing : new Answer(204, "");
      case "HEAD" -> object == null ? missing : new Answer(200, object);
      default -> object == null ? missing : range(object, headers.getFirst("Range"));
    };
  }

  private static boolean has(Headers headers, String prefix) {
    return headers.keySet().stream()
        .anyMatch(name -> name.toLowerCase(Locale.ROOT).startsWith(prefix));
  }

  private Answer put(Service service, String name, Headers headers, byte[] content) {
    String md5 = headers.getFirst("Content-MD5");
    boolean conditional =
        switch (service) {
          case GCS -> "0".equals(headers.getFirst("x-goog-if-generation-match"));
          case PLAIN -> false;
          default -> headers.containsKey("If-None-Match");
        };
    if (md5 == null ? service == Service.LOCKED : !md5.equals(Md5Utils.md5AsBase64(content))) {
      return error(400, "InvalidRequest", "a matching Content-MD5 is required");
    } else if (conditional && service == Service.CONFLICTING && conflicted.add(name)) {
      return error(409, "ConditionalRequestConflict", "try again");
    } else if (conditional && !preconditionsOff && objects.containsKey(name)) {
      return error(412, "PreconditionFailed", "it exists");
    } else if (name.contains("refused")) {
      return error(400, "InvalidRequest", "the bucket policy explains why");
    }
    objects.put(name, content);
    return new Answer(200, "");
  }

  private static Answer range(byte[] object, String header) {
    String[] ends = header.substring("bytes=".length()).split("-", -1);
    return new Answer(
        206, Arrays.copyOfRange(object, Integer.parseInt(ends[0]), Integer.parseInt(ends[1]) + 1));
  }

  private Answer list(String bucket, String prefix) {
    StringBuilder xml = new StringBuilder("<ListBucketResult><IsTruncated>false</IsTruncated>");
    objects
        .subMap(bucket + prefix, bucket + prefix + Character.MAX_VALUE)
        .forEach((name, bytes) ->
            xml.append(
                "<Contents><Key>%s</Key><Size>%d</Size></Contents>"
                    .formatted(name.substring(bucket.length()), bytes.length)));
    return new Answer(200, xml + "</ListBucketResult>");
  }

  private boolean isSigned(HttpExchange exchange, Service service) {
    Headers headers = exchange.getRequestHeaders();
    Matcher told = AUTHORIZATION.matcher(headers.getFirst("Authorization"));
    if (!told.matches() || (told.group(2).equals("GOOG4") && service != Service.GCS)) {
      return false;
    }
    lastKey = told.group(3);
    String family = told.group(2).equals("AWS4") ? "x-amz-" : "x-goog-";
    URI uri = exchange.getRequestURI();
    List<String> lines = new ArrayList<>(List.of(exchange.getRequestMethod(), uri.getRawPath()));
    String query = Objects.requireNonNullElse(uri.getRawQuery(), "");
    lines.add(Stream.of(query.split("&")).sorted().collect(Collectors.joining("&")));
    Stream.of(told.group(5).split(";"))
        .forEach(name -> lines.add(name + ":" + headers.getFirst(name)));
    lines.addAll(List.of("", told.group(5), headers.getFirst(family + "content-sha256")));
    try {
      byte[] hash =
          MessageDigest.getInstance("SHA-256")
              .digest(String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
      List<String> steps = new ArrayList<>(List.of(told.group(4).split("/")));
      steps.add(
          String.join(
              "\n",
              told.group(1),
              headers.getFirst(family + "date"),
              told.group(4),
              HexFormat.of().formatHex(hash)));
      byte[] key = (told.group(2) + TestStore.SECRET).getBytes(StandardCharsets.UTF_8);
      for (String step : steps) {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        key = mac.doFinal(step.getBytes(StandardCharsets.UTF_8));
      }
      return HexFormat.of().formatHex(key).equals(told.group(6));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
