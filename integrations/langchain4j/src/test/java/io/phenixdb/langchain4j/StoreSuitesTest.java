package io.phenixdb.langchain4j;

import dev.langchain4j.data.segment.TextSegment;
import dev.langchain4j.model.embedding.EmbeddingModel;
import dev.langchain4j.model.embedding.onnx.allminilml6v2q.AllMiniLmL6V2QuantizedEmbeddingModel;
import dev.langchain4j.store.embedding.EmbeddingStore;
import dev.langchain4j.store.embedding.EmbeddingStoreAddAllContract;
import dev.langchain4j.store.embedding.EmbeddingStoreRemoveAllContract;
import dev.langchain4j.store.embedding.EmbeddingStoreWithFilteringIT;
import dev.langchain4j.store.embedding.EmbeddingStoreWithRemovalIT;
import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import io.phenixdb.jdbc.PhenixDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;

/** LangChain4j's own suites for embedding stores, with the model that they are written for. */
class StoreSuitesTest {
  private static final EmbeddingModel MODEL = new AllMiniLmL6V2QuantizedEmbeddingModel();

  private final TestDatabase database = Placement.EMBEDDED.open();
  private final EmbeddingStore<TextSegment> store = open(database);

  private static EmbeddingStore<TextSegment> open(TestDatabase database) {
    PhenixDataSource source = new PhenixDataSource();
    source.setUrl(database.url());
    return PhenixEmbeddingStore.open(source, "segment", MODEL.dimension());
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Nested
  class Filtering extends EmbeddingStoreWithFilteringIT {
    @Override
    protected boolean supportsContains() {
      return true;
    }

    @Override
    protected EmbeddingStore<TextSegment> embeddingStore() {
      return store;
    }

    @Override
    protected EmbeddingModel embeddingModel() {
      return MODEL;
    }
  }

  @Nested
  class Removal extends EmbeddingStoreWithRemovalIT {
    @Override
    protected EmbeddingStore<TextSegment> embeddingStore() {
      return store;
    }

    @Override
    protected EmbeddingModel embeddingModel() {
      return MODEL;
    }
  }

  @Nested
  class Contracts implements EmbeddingStoreAddAllContract, EmbeddingStoreRemoveAllContract {
    @Override
    public EmbeddingStore<TextSegment> embeddingStore() {
      return store;
    }
  }
}
