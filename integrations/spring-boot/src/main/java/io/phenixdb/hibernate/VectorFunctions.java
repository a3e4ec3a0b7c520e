package io.phenixdb.hibernate;

import java.util.List;
import org.hibernate.boot.model.FunctionContributions;
import org.hibernate.metamodel.mapping.MappingModelExpressible;
import org.hibernate.query.sqm.produce.function.FunctionArgumentTypeResolver;
import org.hibernate.query.sqm.produce.function.StandardFunctionReturnTypeResolvers;
import org.hibernate.query.sqm.sql.SqmToSqlAstConverter;
import org.hibernate.query.sqm.tree.SqmTypedNode;
import org.hibernate.query.sqm.tree.expression.SqmFunction;
import org.hibernate.type.BasicType;
import org.hibernate.type.BasicTypeRegistry;
import org.hibernate.type.StandardBasicTypes;

/**
 * Vector functions in HQL, under the names that Hibernate's own vector module gives them.
 *
 * <p>{@code order by cosine_distance(d.embedding, :query) limit 10} is answered by a vector index
 * on the column when there is one.
 */
final class VectorFunctions {
  private static final String[][] DISTANCES = {
    {"cosine_distance", "(?1<=>?2)"},
    {"euclidean_distance", "(?1<->?2)"},
    {"l2_distance", "(?1<->?2)"},
    {"l1_distance", "(?1<+>?2)"},
    {"taxicab_distance", "(?1<+>?2)"},
    {"negative_inner_product", "(?1<#>?2)"},
    {"inner_product", "inner_product(?1,?2)"},
    {"hamming_distance", "(?1<~>?2)"},
    {"jaccard_distance", "(?1<%>?2)"},
  };

  private VectorFunctions() {}

  static void register(FunctionContributions contributions) {
    BasicTypeRegistry types = contributions.getTypeConfiguration().getBasicTypeRegistry();
    BasicType<Double> number = types.resolve(StandardBasicTypes.DOUBLE);
    var functions = contributions.getFunctionRegistry();
    for (String[] distance : DISTANCES) {
      functions
          .patternDescriptorBuilder(distance[0], distance[1])
          .setExactArgumentCount(2)
          .setArgumentTypeResolver(new VectorArguments(types))
          .setReturnTypeResolver(StandardFunctionReturnTypeResolvers.invariant(number))
          .register();
    }
    functions
        .patternDescriptorBuilder("vector_dims", "vector_dims(?1)")
        .setExactArgumentCount(1)
        .setInvariantType(types.resolve(StandardBasicTypes.INTEGER))
        .register();
    functions
        .patternDescriptorBuilder("vector_norm", "l2_norm(?1)")
        .setExactArgumentCount(1)
        .setInvariantType(number)
        .register();
  }

  /**
   * Gives parameters the type of vectors. Hibernate 6 calls one method, and Hibernate 7 the other.
   */
  private record VectorArguments(BasicTypeRegistry types) implements FunctionArgumentTypeResolver {
    @Override
    @SuppressWarnings({"deprecation", "removal"})
    public MappingModelExpressible<?> resolveFunctionArgumentType(
        SqmFunction<?> function, int index, SqmToSqlAstConverter converter) {
      return types.resolve(StandardBasicTypes.VECTOR);
    }

    @Override
    public MappingModelExpressible<?> resolveFunctionArgumentType(
        List<? extends SqmTypedNode<?>> arguments, int index, SqmToSqlAstConverter converter) {
      return types.resolve(StandardBasicTypes.VECTOR);
    }
  }
}
