package io.phenixdb.graphql;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import graphql.ExecutionInput;
import graphql.ExecutionResult;
import graphql.GraphQL;
import graphql.GraphQLError;
import graphql.SerializationError;
import graphql.execution.DataFetcherExceptionHandlerParameters;
import graphql.execution.DataFetcherExceptionHandlerResult;
import graphql.language.OperationDefinition;
import graphql.parser.InvalidSyntaxException;
import graphql.parser.Parser;
import graphql.parser.ParserEnvironment;
import graphql.parser.ParserOptions;
import graphql.validation.QueryComplexityLimits;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Session;
import io.phenixdb.server.spi.GraphQlService;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.access.TokenLimits;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.InternalErrors;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Executes GraphQL requests with graphql-java, each as one transaction. Thread-safe. */
public final class GraphQlEngine implements GraphQlService {
  /** Levels of fields, and of filters. The standard introspection query has 15. */
  static final int MAX_DEPTH = 20;

  private static final int MAX_FIELDS = 1_000;
  private static final int CACHED_SCHEMAS = 64;

  private static final QueryComplexityLimits LIMITS =
      QueryComplexityLimits.newLimits().maxDepth(MAX_DEPTH).maxFieldsCount(MAX_FIELDS).build();

  /** The default of 15,000 tokens is too few for the values that a statement may have. */
  private static final ParserOptions PARSING =
      ParserOptions.getDefaultOperationParserOptions()
          .transform(options -> options.maxTokens(100_000));

  private final Cache<SchemaKey, GraphQL> schemas =
      Caffeine.newBuilder().maximumSize(CACHED_SCHEMAS).build();

  /** All that a schema depends on. */
  private record SchemaKey(
      Database database, long catalogVersion, String role, String schema, TokenLimits token) {}

  @Override
  public Map<String, @Nullable Object> execute(
      Request request, Database database, Session session) {
    Catalog catalog = database.engine().catalog();
    GraphQL graphQl =
        schemas.get(
            new SchemaKey(
                database,
                catalog.version(),
                session.role(),
                session.schema(),
                session.identity().limits()),
            _ ->
                GraphQL.newGraphQL(SchemaBuilder.build(CatalogModel.read(catalog, session)))
                    .defaultDataFetcherExceptionHandler(GraphQlEngine::report)
                    .build());
    ExecutionResult result =
        graphQl.execute(
            ExecutionInput.newExecutionInput(request.query())
                .operationName(request.operationName())
                .variables(new HashMap<>(request.variables()))
                .graphQLContext(
                    Map.of(
                        Execution.class,
                        new Execution(session, database.values(), request.timeoutMillis()),
                        ParserOptions.class,
                        PARSING,
                        QueryComplexityLimits.KEY,
                        LIMITS)));
    Map<String, @Nullable Object> response = new LinkedHashMap<>(result.toSpecification());
    if (result.getErrors().isEmpty()) {
      session.commit();
    } else {
      session.rollback();
      // A value that GraphQL cannot represent, such as NaN, is an error of its field alone.
      if (isMutation(request)
          || !result.getErrors().stream().allMatch(SerializationError.class::isInstance)) {
        response.replace("data", null);
      }
    }
    return response;
  }

  @Override
  public boolean isMutation(Request request) {
    try {
      return Parser.parse(
              ParserEnvironment.newParserEnvironment()
                  .document(request.query())
                  .parserOptions(PARSING)
                  .build())
          .getDefinitionsOfType(OperationDefinition.class)
          .stream()
          .filter(operation ->
              request.operationName() == null
                  || request.operationName().isEmpty()
                  || request.operationName().equals(operation.getName()))
          .anyMatch(
              operation -> operation.getOperation() == OperationDefinition.Operation.MUTATION);
    } catch (InvalidSyntaxException e) {
      return false;
    }
  }

  private static CompletableFuture<DataFetcherExceptionHandlerResult> report(
      DataFetcherExceptionHandlerParameters failed) {
    DatabaseException error = InternalErrors.reported(failed.getException());
    return CompletableFuture.completedFuture(
        DataFetcherExceptionHandlerResult.newResult(
                GraphQLError.newError()
                    .message("%s", error.withDetail())
                    .path(failed.getPath())
                    .location(failed.getSourceLocation())
                    .extensions(Map.of("state", error.code()))
                    .build())
            .build());
  }
}
