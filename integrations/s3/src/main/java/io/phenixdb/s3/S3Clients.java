package io.phenixdb.s3;

import io.phenixdb.storage.engine.RemoteOptions;
import io.phenixdb.storage.engine.RemoteOptions.PathStyle;
import java.net.URI;
import java.time.Duration;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Makes clients of the AWS SDK as the options say. Stateless. */
final class S3Clients {
  private static final int ATTEMPTS = 4;
  private static final Duration CONNECT = Duration.ofSeconds(5);

  /** The default region for services other than AWS. */
  private static final Region ANY_REGION = Region.US_EAST_1;

  private S3Clients() {}

  static S3Client open(RemoteOptions options) {
    return builder(options).build();
  }

  /** A client that signs in Google's dialect. */
  static S3Client openForGoogle(RemoteOptions options) {
    return builder(options).putAuthScheme(new GoogleSigning()).build();
  }

  private static S3ClientBuilder builder(RemoteOptions options) {
    Duration limit = Duration.ofSeconds(options.timeoutSeconds());
    boolean isElsewhere = !options.endpoint().isEmpty() || hasEndpointInEnvironment();
    S3ClientBuilder builder =
        S3Client.builder()
            .forcePathStyle(
                options.pathStyle() == PathStyle.ON
                    || (options.pathStyle() == PathStyle.AUTO && isElsewhere))
            // In pieces, Ceph's gateway refuses objects without bytes.
            .serviceConfiguration(service -> service.chunkedEncodingEnabled(false))
            // Some services refuse the checksums that the SDK would add; all of them take
            // Content-MD5.
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .overrideConfiguration(client ->
                client
                    .apiCallAttemptTimeout(limit)
                    .apiCallTimeout(limit.multipliedBy(2))
                    .retryStrategy(
                        AwsRetryStrategy.standardRetryStrategy().toBuilder()
                            .maxAttempts(ATTEMPTS)
                            // Else it would try once only after some failures.
                            .circuitBreakerEnabled(false)
                            .build()))
            .httpClient(
                UrlConnectionHttpClient.builder()
                    .connectionTimeout(limit.compareTo(CONNECT) < 0 ? limit : CONNECT)
                    .socketTimeout(limit)
                    .build());
    if (!options.endpoint().isEmpty()) {
      builder.endpointOverride(URI.create(options.endpoint()));
    }
    if (!options.region().isEmpty()) {
      builder.region(Region.of(options.region()));
    } else if (isElsewhere && System.getenv("AWS_REGION") == null) {
      builder.region(ANY_REGION);
    }
    return builder;
  }

  private static boolean hasEndpointInEnvironment() {
    return System.getenv("AWS_ENDPOINT_URL_S3") != null
        || System.getenv("AWS_ENDPOINT_URL") != null;
  }
}
