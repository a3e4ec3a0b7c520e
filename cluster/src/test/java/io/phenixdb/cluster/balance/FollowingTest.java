package io.phenixdb.cluster.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FollowingTest extends ClusterModel {
  private static final ClientLoad ON_ONE_NODE = new ClientLoad(Map.of("n1", 1e3, "n2", 50.0), 0, 0);

  @BeforeEach
  void startThreeNodes() {
    start(3, 3, 3);
    settle();
  }

  private void use(ClientLoad load) {
    shards.forEach(shard -> clients.put(shard.shard(), load));
  }

  private int ledByClients() {
    return count(shard -> LEADS.test(shard, "n1"));
  }

  @Test
  void leadersJoinTheirClientsAndSpreadAMinuteAfterTheyHaveGone() {
    use(ON_ONE_NODE);
    assertEquals(List.of(), after(9));
    assertEquals(2, after(1).size());
    assertEquals(3, ledByClients());
    assertEquals(List.of(), after(3_600));
    use(ClientLoad.NONE);
    assertEquals(List.of(), after(59));
    after(1);
    assertEquals(1, ledByClients());
  }

  @Test
  void leadersStaySpreadWhereThatUsesMoreMachines() {
    for (ClientLoad load :
        List.of(
            new ClientLoad(Map.of("n1", 1e3, "n2", 500.0), 0, 0),
            new ClientLoad(Map.of("n1", 99.0), 0, 0),
            new ClientLoad(Map.of("n1", 1e3), 500, 0),
            new ClientLoad(Map.of("n1", 1e3), 0, 0.5))) {
      use(load);
      assertEquals(List.of(), after(3_600), load::toString);
    }
  }

  @Test
  void driversThatRouteToTheLeadersDoNotKeepThemTogether() {
    use(ON_ONE_NODE);
    after(10);
    use(new ClientLoad(Map.of("n1", 1e3), 1e3, 0));
    after(60);
    assertEquals(1, ledByClients());
  }

  @Test
  void aLoadNearTheLimitDoesNotMoveLeadersBackAndForth() {
    use(ON_ONE_NODE);
    after(10);
    use(new ClientLoad(Map.of("n1", 80.0, "n2", 20.0), 0, 0));
    assertEquals(List.of(), after(3_600));
  }

  @Test
  void drainingAndAdministratorsTakePrecedence() {
    shards.forEach(shard -> policy.holdLeader(shard.shard(), now));
    use(ON_ONE_NODE);
    assertEquals(List.of(), after(599));
    after(1);
    assertEquals(3, ledByClients());
    nodes.set(1, new NodeState("n1", "z1", true, true, true));
    after(60);
    assertEquals(0, ledByClients());
  }

  @Test
  void theSettingTurnsItOff() {
    use(ON_ONE_NODE);
    after(10);
    settings.put("shard_follow_requests", "0");
    settle();
    assertEquals(1, ledByClients());
  }

  @Test
  void itNeverTakesPrecedenceOverALongTransaction() {
    Step step = new Step(Step.Action.FOLLOW_CLIENTS, 1, "n0", "n1", "");
    assertTrue(policy.spare(step, now));
    assertTrue(policy.spare(step, now + 700_000));
  }
}
